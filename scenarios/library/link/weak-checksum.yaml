# yaml-language-server: $schema=../../scenario.schema.json
name: link-weak-checksum
about: Is a sum modulo a prime enough as a checksum? No. Two flipped bits cancel out in the sum, and the receiver delivers corrupt data.
seed: 1
duration: 5s
system:
  protocol: link
  config: { checksum: sum, modulus: 251, bitErrors: 2 }
network:
  links: [{ to: n1, corrupt: 20% }]
workload: { clients: 1, rate: 200/s }
checks: [link]
expect: { violation: link/exactly-once-in-order }
