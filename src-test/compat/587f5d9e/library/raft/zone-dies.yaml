# yaml-language-server: $schema=../../scenario.schema.json
name: raft-zone-dies
about: Five servers spread over three zones keep a majority, whichever zone dies.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5 }
network: { latency: 100us..300us, zones: [zone-a, zone-b, zone-c], zoneRoundTrip: 2ms }
workload: { service: kv, clients: 6, rate: 40/s, timeout: 1s }
faults:
  - { every: 8s, from: 4s, for: 5s, crash: { target: { random: 1, of: zones } } }
checks: [linearizable, raft, { availability: { atLeast: 95% } }]
expect: pass
