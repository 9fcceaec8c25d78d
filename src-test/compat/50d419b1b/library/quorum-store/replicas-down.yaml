# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-replicas-down
about: How many of three replicas can QUORUM lose? One; while two are down, it serves nothing.
seed: 1
duration: 120s
system:
  protocol: quorum-store
  nodes: 3
  config: { readConsistency: QUORUM, writeConsistency: QUORUM }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { clients: 4, rate: 50/s, keys: { count: 100 }, mix: { get: 70%, put: 30% } }
history: full
faults:
  - { at: 10s, for: 80s, kill: { target: n1 } }
  - { at: 50s, for: 40s, kill: { target: n2 } }
checks:
  - quorum-store
  - { availability: { atLeast: 60% } }
  - { staleness: { share: "<= 0%" } }
  - { figure: { unavailableRequests: { atLeast: 100 } } }
# Two replicas are meant to be down, and their downtime includes the restart. No request can succeed meanwhile, whatever
# the timeout or Cassandra's limit on a coordinator's threads.
diagnostics: { ignore: [faults/beyond-budget, load/timeout, quorum-store/coordinator-threads, quorum-store/restart-time] }
expect: pass
