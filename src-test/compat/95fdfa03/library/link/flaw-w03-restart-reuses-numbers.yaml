# yaml-language-server: $schema=../../scenario.schema.json
name: link-flaw-w03-restart-reuses-numbers
about: A restarted sender numbers its frames from 0 again. The receiver acknowledges a new message as a duplicate, and never delivers it.
seed: 1
duration: 1s
system: { protocol: link, flaw: W03 }
workload: { clients: 1 }
operations:
  - { at: 10ms, client: c1, send: { text: before } }
  - { at: 50ms, client: c1, send: { text: after } }
faults:
  - { at: 20ms, for: 10ms, crash: { target: c1 } }
checks: [link]
expect: { violation: link/exactly-once-in-order }
