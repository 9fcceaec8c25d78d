# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-broken-connections
about: What do broker crashes do to messages at QoS 1? If the broker syncs its sessions none is lost, but some arrive twice. QoS 0 loses some, and QoS 2 does neither.
seed: 1
duration: 60s
system:
  protocol: mqtt
  config: { qos: 1, keepAlive: 2s, maxInflight: 20, cleanSession: false, persistence: sync }
network: { latency: 20ms..60ms, tcp: true }
workload: { clients: 5, rate: 50/s, timeout: 30s }
faults:
  - { every: 10s, from: 5s, for: 500ms, crash: { target: b1 } }
checks:
  - mqtt
  - figure: { lost: { atMost: 0 } }
  - figure: { duplicates: { atLeast: 1 } }
# The figures of the clients end at the broker, so the gates use those of the deliveries. At QoS 1 and 2, a disconnected
# device holds its publications, which Paho's Java client does not by default.
diagnostics: { ignore: [mqtt/first-hop, mqtt/publish-queue] }
expect: pass
