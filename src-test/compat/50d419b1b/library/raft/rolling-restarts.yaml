# yaml-language-server: $schema=../../scenario.schema.json
name: raft-rolling-restarts
about: Every server is restarted in turn, as an upgrade does it; clients notice only a leader's restart, as a wait for the election.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 10s, for: 2s, crash: { target: n1 } }
  - { at: 18s, for: 2s, crash: { target: n2 } }
  - { at: 26s, for: 2s, crash: { target: n3 } }
  - { at: 34s, for: 2s, crash: { target: n4 } }
  - { at: 42s, for: 2s, crash: { target: n5 } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99% } }
  - { facts: { Recovered: ">= 10" } } # five starts and five restarts
  - { timeToRecover: "< 2s" } # a leader's restart costs an election
expect: pass
