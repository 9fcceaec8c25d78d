# yaml-language-server: $schema=../../scenario.schema.json
name: discovery-instance-dies
about: An instance crashes. A third of the calls fail until its session and the caches expire, which takes at most one lease plus one TTL.
seed: 1
duration: 12s
system: { protocol: discovery, nodes: { servers: 3, instances: 3 }, config: { ttl: 2s, callTimeout: 20ms } }
workload: { service: endpoints, clients: 10, rate: 200/s }
measure: { from: 2s }
faults:
  - { at: 3.8s, for: 5s, crash: { target: i1 } }
checks: [discovery, { timeToDetect: "< 1.1s" }, { timeToRecover: "< 3.2s" }]
expect: pass
