# yaml-language-server: $schema=../../scenario.schema.json
name: discovery-registry-down
about: The registry loses its majority while all instances are healthy. Caches last for one TTL and then calls stop, which is the cost of never using a stale endpoint.
seed: 1
duration: 12s
system: { protocol: discovery, nodes: { servers: 3, instances: 3 }, config: { ttl: 2s } }
workload: { service: endpoints, clients: 10, rate: 200/s, open: unlimited }
measure: { from: 2s }
faults:
  - { at: 4s, for: 4s, crash: { target: [n1, n2] } }
# The registry is meant to lose its majority, for longer than a caller waits.
diagnostics: { ignore: [faults/beyond-budget, load/timeout] }
expect: pass
