# yaml-language-server: $schema=../../scenario.schema.json
name: raft-lost-unsynced-writes
about: Power fails for all servers at once, again and again; what was not synced is lost or torn, what was acknowledged is not.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
disk: { sync: { uniform: 1ms..10ms }, damage: 30% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { every: 9s, from: 5s, for: 1s, crash: { target: all } }
checks:
  - linearizable
  - raft
  - { facts: { Recovered: ">= 35" } } # five starts, and five restarts after each power failure
# Stopping all servers is the subject, and clients wait until the power is back.
diagnostics: { ignore: [faults/beyond-budget, load/clients-behind] }
expect: pass
