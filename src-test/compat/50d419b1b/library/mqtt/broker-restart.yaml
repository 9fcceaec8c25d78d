# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-broker-restart
about: What does Mosquitto lose if it is killed while a subscriber is away? With persistence, what it has queued since its last autosave.
seed: 1
duration: 60s
system:
  protocol: mqtt
  config:
    cleanSession: false
    publishQueue: unlimited # Paho's Java client holds none by default.
    mosquitto: { persistence: true, autosave_interval: 30 }
network: { latency: 5ms, tcp: true }
workload: { clients: 1, rate: 10/s, timeout: 30s }
measure: { from: 1s }
faults:
  - { at: 10s, for: 40s, kill: { target: s1 } }
  - { at: 40s, for: 2s, kill: { target: b1 } }
checks:
  - mqtt
  - figure: { lost: { atLeast: 70, atMost: 130 } }
  - figure: { longestDelivery: { atMost: 45s } }
# The figures of the clients end at the broker, so the gates use those of the deliveries.
diagnostics: { ignore: [mqtt/first-hop] }
expect: pass
