# yaml-language-server: $schema=../../scenario.schema.json
name: mqtt-calm
about: What does QoS 2 cost without faults? Four packets on each of the two hops, where QoS 1 takes two and QoS 0 one.
seed: 1
duration: 10s
system:
  protocol: mqtt
  config: { qos: 2 }
network: { latency: 5ms..15ms, tcp: true }
workload: { clients: 5, rate: 50/s, timeout: 5s }
fuzz: { nodes: { oneOf: [1, 1, 1, 2, 2, 3] } }
checks:
  - mqtt
  - figure: { packetsPerMessage: { atLeast: 7.9, atMost: 8 } }
expect: pass
