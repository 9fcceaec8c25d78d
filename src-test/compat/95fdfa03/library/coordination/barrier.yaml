# yaml-language-server: $schema=../../scenario.schema.json
name: coordination-barrier
about: A barrier waits for three clients. One waiter crashes and stops counting when its session expires, so a fourth is needed to open the barrier.
seed: 1
duration: 6s
system: { protocol: coordination, nodes: 3 }
workload: { service: tree, clients: 4, timeout: 5s }
operations:
  - { at: 1s, client: c1, await: { barrier: start, parties: 3 } }
  - { at: 1.2s, client: c2, await: { barrier: start, parties: 3 } }
  - { at: 3s, client: c3, await: { barrier: start, parties: 3 } }
  - { at: 4s, client: c4, await: { barrier: start, parties: 3 } }
faults:
  - { at: 1.5s, for: 4s, crash: { target: c2 } }
expect: pass
