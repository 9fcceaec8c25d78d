# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-reconnect-storm
about: How soon are 10 000 devices back after a broker restart? Within a minute with full jitter. Without jitter they retry together and take over two.
seed: 1
duration: 6m
system:
  protocol: mqtt
  config:
    keepAlive: 10m
    reconnectBackoff: 1s..32s
    jitter: 100%
    handshakeTime: 1ms
    backlog: 1024
    cleanSession: false
    publishQueue: unlimited # Paho's Java client holds none by default.
    persistence: sync
network: { latency: 20ms..60ms, tcp: true }
workload: { clients: 10000, rate: 20/s, timeout: 5m }
measure: { from: 150s }
faults:
  - { at: 3m, for: 500ms, kill: { target: b1 } }
checks:
  - mqtt
  - figure: { connectionsBroken: { atLeast: 10000 } }
  - figure: { longestReconnect: { atMost: 1m } }
# Only the hop from device to broker matters here. The broker's limit of open files (ulimit -n) is taken to be raised.
diagnostics: { ignore: [mqtt/first-hop, mqtt/open-files] }
expect: pass
