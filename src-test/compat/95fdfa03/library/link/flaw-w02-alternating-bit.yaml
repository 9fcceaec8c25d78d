# yaml-language-server: $schema=../../scenario.schema.json
name: link-flaw-w02-alternating-bit
about: The alternating bit protocol fails if frames are reordered. A late copy of the first frame arrives when its bit is expected again, and is delivered twice.
seed: 1
duration: 1s
system:
  protocol: link
  flaw: W02
  config: { scheme: stop-and-wait, sequenceBits: 1 }
workload: { clients: 1 }
operations:
  - { at: 10ms, client: c1, send: { text: first } }
  - { at: 20ms, client: c1, send: { text: second } }
faults:
  - { at: 0s, duplicate: { message: Data, after: 30ms } }
checks: [link]
expect: { violation: link/exactly-once-in-order }
