# yaml-language-server: $schema=../../scenario.schema.json
name: link-weak-checksum
about: Is a sum modulo a prime enough as a checksum? No. Two flipped bits cancel out in the sum, and the receiver delivers a payment of 1100 instead of 1000.
seed: 7
duration: 5s
system:
  protocol: link
  config: { checksum: sum, modulus: 251, bitErrors: 2 }
workload: { clients: 1, timeout: 5s }
operations:
  - { at: 10ms, client: c1, send: { text: pay 1000 EUR from account 12345678 to account 87654321 } }
faults:
  - { at: 0s, corrupt: { message: Data, count: 80 } }
checks: [link]
expect: { violation: link/exactly-once-in-order }
