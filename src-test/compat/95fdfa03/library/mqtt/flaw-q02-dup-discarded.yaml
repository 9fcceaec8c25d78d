# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-flaw-q02-dup-discarded
about: The receiver discards a QoS 1 message because DUP is set, although the first copy never arrived.
seed: 1
duration: 10s
system:
  protocol: mqtt
  flaw: Q02
  config: { qos: 1, keepAlive: 2s }
network: { latency: 20ms..60ms, tcp: true }
workload: { clients: 5, rate: 50/s, timeout: 30s }
faults:
  - { every: 10s, from: 5s, for: 500ms, crash: { target: b1 } }
expect: { violation: mqtt/no-loss }
