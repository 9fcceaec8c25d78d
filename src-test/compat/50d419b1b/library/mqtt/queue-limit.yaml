# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-queue-limit
about: Does a persistent session keep everything for an absent subscriber? Only max_queued_messages, 1 000 in Mosquitto. The broker acknowledges and drops the rest.
seed: 1
duration: 30s
system:
  protocol: mqtt
  config: { qos: 1, cleanSession: false, max_inflight_messages: 20 }
network: { latency: 5ms, tcp: true }
workload: { clients: 2, rate: 100/s }
measure: { from: 1s }
faults:
  - { at: 5s, for: 15s, kill: { target: s1 } }
checks:
  - mqtt
  - availability: { atLeast: 100% }
  - figure: { dropped: { atLeast: 400, atMost: 600 } }
  - figure: { lost: { atLeast: 400, atMost: 600 } }
  - figure: { longestDelivery: { atMost: 20s } }
# Availability is that of the hop to the broker, which acknowledges what it drops.
diagnostics: { ignore: [mqtt/first-hop] }
expect: pass
