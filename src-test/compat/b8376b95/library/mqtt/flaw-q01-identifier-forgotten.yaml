# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-flaw-q01-identifier-forgotten
about: The receiver forgets a packet identifier at PUBREC, so a QoS 2 message that is resent after a broken connection arrives twice.
seed: 1
duration: 20s
system:
  protocol: mqtt
  flaw: Q01
  config: { qos: 2, keepAlive: 2s, cleanSession: false, persistence: sync }
network: { latency: 20ms..60ms, tcp: true }
workload: { clients: 5, rate: 50/s, timeout: 30s }
faults:
  - { every: 10s, from: 5s, for: 500ms, crash: { target: b1 } }
expect: { violation: mqtt/no-duplicates }
