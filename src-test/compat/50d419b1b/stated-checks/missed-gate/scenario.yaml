name: missed-gate
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: 29b55b851e9016ab, generated: true }
semantics: 8
seed: 1
duration: 4s
system:
  protocol: raft
  nodes: 3
  spares: 0
  config:
    electionTimeout: 150ms..300ms
    heartbeat: 50ms
    entriesPerAppend: 64
    clientRetry: 200ms
    preVote: false
    checkQuorum: false
    pipeline: 1
    snapshotEvery: 0
    snapshotChunk: 64
    sessions: 0
    reads: index
    clockError: 1%
    followerReads: false
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: kv
  clients: 4
  open: unlimited
  rate: 20/s
  keys: { count: 16, distribution: uniform }
  mix: { append: 5%, cas: 10%, get: 60%, put: 25% }
  timeout: 100ms
faults:
  - { id: crash-2s, at: 2s, for: 1s, crash: { target: n3 } }
checks:
  - { availability: { atLeast: 99% } }
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
