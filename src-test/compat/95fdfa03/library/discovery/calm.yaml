# yaml-language-server: $schema=../../scenario.schema.json
name: discovery-calm
about: With no faults, each client queries the registry once per TTL and calls instances from its cache in between.
seed: 1
duration: 10s
system: { protocol: discovery, nodes: { servers: 3, instances: 3 } }
workload: { service: endpoints, clients: 5, rate: 100/s }
measure: { from: 2s }
checks: [discovery, { availability: { atLeast: 99.9% } }]
expect: pass
