# yaml-language-server: $schema=../../scenario.schema.json
name: lock-under-chaos
about: Holders pause, servers crash, and the network partitions and loses messages. At times two clients believe that they hold the lock, but fencing admits only one.
seed: 1
duration: 30s
system: { protocol: lock, nodes: 5, config: { log: multi-paxos } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 1%, duplicate: 1% }
workload: { service: locks, clients: 6, rate: 8/s, open: unlimited, keys: { count: 1 }, work: 20ms, timeout: 4s }
faults:
  - { each: { fact: Locked, node: c1, chance: 20%, after: 10ms }, stability: 2s, for: 1.5s..2.5s, pause: { target: c1 } }
  - { every: 9s, from: 4s, for: 2s, crash: { target: leader } }
  - { at: 17s, for: 3s, partition: [[n1, n2, c1, c2], [n3, n4, n5, c3..c6]] }
expect: pass
