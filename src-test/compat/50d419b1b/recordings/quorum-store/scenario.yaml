name: quorum-store
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: b635c0059e3a821a, generated: true }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: quorum-store
  nodes: { servers: 3, caches: 0 }
  spares: 0
  config:
    mode: cassandra
    n: 3
    r: 2
    w: 2
    sloppyQuorum: true
    fallbackAfter: 200ms
    conflicts: vector-clocks
    asyncReadRepair: true
    antiEntropy: true
    antiEntropyInterval: 60s
    replication_factor: 3
    replication: {}
    readConsistency: ONE
    writeConsistency: ONE
    read_repair: BLOCKING
    speculative_retry: 99p
    max_hint_window: 10800s
    hint_window_persistent_enabled: true
    gc_grace_seconds: 864000
    num_tokens: 16
    read_request_timeout: 5s
    write_request_timeout: 2s
    hinted_handoff_enabled: true
    hinted_handoff_throttle: 1MiB
    hintReplayInterval: 10s
    commitlog_sync: periodic
    commitlog_sync_period: 10s
    compactEvery: 10000
    gossipInterval: 1s
    phi_convict_threshold: 8.0
    stream_throughput_outbound: 201326592bit/s
    workers: 32
    timestamps: client
    driver:
      "basic.request.default-idempotence": false
      "basic.load-balancing-policy.slow-replica-avoidance": true
      "advanced.heartbeat.interval": 30s
      "advanced.heartbeat.timeout": 5s
      "advanced.connection.connect-timeout": 5s
      "advanced.connection.max-requests-per-connection": 1024
      "advanced.connection.max-orphan-requests": 256
      "advanced.reconnection-policy.base-delay": 1s
      "advanced.reconnection-policy.max-delay": 60s
      "advanced.speculative-execution-policy.max-executions": 1
      "advanced.speculative-execution-policy.delay": 100ms
      "advanced.load-balancing-policy.dc-failover.max-nodes-per-remote-dc": 0
      "advanced.load-balancing-policy.dc-failover.allow-for-local-consistency-levels": false
    clientHeartbeat: 100ms
    valueSize: 1kB
    cache: false
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true, tcp: false }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: quorum-kv
  clients: 2
  open: unlimited
  rate: 10/s
  work: 0s
  keys: { count: 16, distribution: uniform }
  mix: { append: 5%, delete: 5%, get: 60%, put: 30% }
  timeout: 1s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: n2 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: n2, factor: 5x, by: 0s } }
checks: [quorum-store]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
