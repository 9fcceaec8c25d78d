# yaml-language-server: $schema=../../scenario.schema.json
name: discovery-instance-dies
about: An instance crashes. A third of the calls fail until its session has ended and the caches have run out, a lease and a time to live at most.
seed: 1
duration: 12s
system: { protocol: discovery, nodes: { servers: 3, instances: 3 }, config: { ttl: 2s, callTimeout: 20ms } }
workload: { service: endpoints, clients: 10, rate: 200/s }
measure: { from: 2s }
faults:
  - { at: 3.8s, for: 5s, crash: { target: i1 } }
checks: [discovery, { timeToDetect: "< 1.1s" }, { timeToRecover: "< 3.2s" }]
expect: pass
