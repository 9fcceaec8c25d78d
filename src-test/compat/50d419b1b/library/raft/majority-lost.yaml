# yaml-language-server: $schema=../../scenario.schema.json
name: raft-majority-lost
about: With only two of five servers able to talk, nothing is acknowledged; service returns once the rest does.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  # No group holds a majority: whoever leads cannot commit, and nobody can be elected.
  - { at: 10s, for: 10s, partition: [[n1, n2], [n3, n4], [n5]] }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 65% } }
  - { outcomes: { timedOut: ">= 60" } } # each client once a second, for as long as the partition lasts
# Losing the majority is the subject, and clients wait until it is back.
diagnostics: { ignore: [faults/beyond-budget, load/clients-behind] }
expect: pass
