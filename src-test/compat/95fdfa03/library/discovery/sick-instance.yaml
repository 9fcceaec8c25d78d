# yaml-language-server: $schema=../../scenario.schema.json
name: discovery-sick-instance
about: An instance with a failing disk keeps its session, so only its health check deregisters it. Clients that watch the registry stop calling it immediately.
seed: 1
duration: 12s
system: { protocol: discovery, nodes: { servers: 3, instances: 3 }, config: { ttl: 2s, watch: true } }
workload: { service: endpoints, clients: 10, rate: 200/s }
measure: { from: 2s }
faults:
  - { at: 4.1s, for: 5s, disk: { target: i1, fail: true } }
checks: [discovery, { timeToDetect: "< 600ms" }, { timeToRecover: "< 1s" }]
expect: pass
