name: mqtt
about: ""
recorded: { version: 1.1.0+50d419b, fingerprint: b6e21d40bf30e00b, generated: true }
semantics: 8
seed: 1
duration: 5s
system:
  protocol: mqtt
  nodes: { subscribers: 1, brokers: 1 }
  spares: 0
  config:
    qos: 1
    subscriptionQos: 2
    cleanSession: false
    maxInflight: 10
    keepAlive: 60s
    connectTimeout: 30s
    reconnectBackoff: 1s..120s
    jitter: 0%
    handshakeTime: 0s
    backlog: 1024
    mosquitto: { max_queued_messages: 1000, persistence: sync, autosave_interval: 1800, autosave_on_changes: false }
network:
  latency: 1ms
  loss: 0%
  duplicate: 0%
  corrupt: 0%
  fifo: false
  checksums: true
  tcp: { userTimeout: 925s }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: telemetry
  clients: 2
  open: unlimited
  rate: 10/s
  keys: { count: 16, distribution: uniform }
  mix: { publish: 100% }
  timeout: 5s
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: b1 } }
  - { id: partition-3s, at: 3s, for: 500ms, partition: { isolate: b1 } }
  - { id: slow-4s, at: 4s, for: 500ms, slow: { target: b1, factor: 5x, by: 0s } }
checks: [mqtt]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
