# yaml-language-server: $schema=../../scenario.schema.json
name: link-checksums
about: Which errors does a checksum miss? Of the 2016 two-bit errors in eight digits, a sum modulo 251 misses 55, the Internet checksum 19, and CRC-32C none.
seed: 1
duration: 5s
system:
  protocol: link
  config: { checksum: crc32c, bitErrors: 2, errorSample: "12345678" }
network: { latency: 1ms..10ms, loss: 5%, duplicate: 5%, corrupt: 20% }
workload: { clients: 1, rate: 200/s }
checks:
  - link
  - { figure: { corruptFrames: { atLeast: 400 } } }
  - { figure: { missedDoubleErrors: { atMost: 0 } } }
expect: pass
