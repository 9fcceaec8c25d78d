# yaml-language-server: $schema=../../scenario.schema.json
name: lock-holder-dies
about: A holder crashes. Everybody who wants its lock waits until its session ends, so the lease is the length of the outage.
seed: 1
duration: 8s
system: { protocol: lock, nodes: 3 }
workload: { service: locks, clients: 5, rate: 20/s, keys: { count: 1 }, work: 10ms, timeout: 3s }
faults:
  - { on: { fact: Locked, node: c1, nth: 12 }, for: 3s, crash: { target: c1 } }
checks: [lock, { latency: { max: "< 1.5s" } }]
expect: pass
