# yaml-language-server: $schema=../../scenario.schema.json
name: raft-zone-dies
about: Five servers spread over three zones keep a majority when a zone dies, because none holds more than two of them.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 5 }
network: { latency: 100us..300us, zones: [zone-a, zone-b, zone-c], zoneRoundTrip: 2ms }
workload: { service: kv, clients: 6, rate: 40/s, timeout: 1s }
faults:
  - { every: 8s, from: 4s, for: 5s, crash: { target: { random: 1, of: zones } } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { Recovered: ">= 8" } } # five starts, and at least one restart for each zone that is back
expect: pass
