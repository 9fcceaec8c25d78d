# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-clean-session
about: Does QoS 2 prevent loss with clean sessions? No, the broker acknowledges and drops all that is published while the subscriber is away.
seed: 1
duration: 30s
system:
  protocol: mqtt
  config: { qos: 2, cleanSession: true, keepAlive: 2s }
network: { latency: 5ms..15ms, tcp: true }
workload: { clients: 5, rate: 50/s, timeout: 5s }
faults:
  - { at: 5s, for: 10s, partition: { isolate: s1 } }
checks:
  - mqtt
  - availability: { atLeast: 100% }
  - figure: { lost: { atLeast: 450 } }
# Availability is that of the hop to the broker, which acknowledges what it drops. The subscriber subscribes again when
# it is back, which Paho leaves to the application.
diagnostics: { ignore: [mqtt/first-hop, mqtt/resubscription] }
expect: pass
