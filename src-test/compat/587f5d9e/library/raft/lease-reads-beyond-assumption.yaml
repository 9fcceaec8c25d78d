# yaml-language-server: $schema=../../scenario.schema.json
name: raft-lease-reads-beyond-assumption
about: The clock of n1 runs at half the speed, ten times worse than leases assume; cut off as leader, it answers from it while another leader already accepts writes.
seed: 1
duration: 20s
system: { protocol: raft, nodes: 3, config: { reads: lease, electionTimeout: 150ms..200ms, heartbeat: 20ms, clockError: 5%, clientRetry: 30ms } }
network: { latency: 1ms..5ms }
workload: { service: kv, clients: 20, rate: 400/s, keys: { count: 2 }, mix: { get: 90%, put: 10% }, timeout: 1s }
faults:
  - { at: 0s, clock: { target: n1, drift: -50% } }
  - { every: 2s, from: 1s, for: 500ms, transfer: { target: n1 } }
  # Clients still reach the leader that is cut off from the other servers.
  - { every: 2s, from: 2s, for: 1s, partition: { isolate: n1 } }
expect: { violation: linearizable }
