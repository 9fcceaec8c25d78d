# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-leader-crashes
about: The leader crashes every eight seconds and comes back two seconds later; the next one proposes again what a quorum may have chosen.
seed: 1
duration: 60s
system: { protocol: multi-paxos, nodes: 5 }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { every: 8s, from: 6s, for: 2s, crash: { target: leader } }
checks:
  - linearizable
  - multi-paxos
  - { availability: { atLeast: 99% } }
  - { latency: { p99: "< 800ms" } }
  # The first leader, and a successor for each of the seven crashes.
  - { facts: { BecameLeader: ">= 8" } }
expect: pass
