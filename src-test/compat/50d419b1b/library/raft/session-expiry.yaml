# yaml-language-server: $schema=../../scenario.schema.json
name: raft-session-expiry
about: Sixteen clients share twelve sessions; a client whose session expired does not learn the outcome of its command, and opens a new session.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 3, config: { sessions: 12, snapshotEvery: 50 } }
network: { latency: 1ms..10ms, loss: 2%, duplicate: 5% }
workload: { service: kv, clients: 16, rate: 60/s, keys: { count: 8 }, mix: { get: 30%, append: 50%, cas: 20% }, timeout: 1s }
faults:
  - { every: 7s, from: 5s, for: 1s, crash: { target: leader } }
checks:
  - linearizable
  - raft
  - { messages: { SessionExpired: ">= 100" } }
  - { outcomes: { timedOut: ">= 3%" } } # the commands whose outcome is unknown
expect: pass
