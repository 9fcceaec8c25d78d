# yaml-language-server: $schema=../../scenario.schema.json
name: raft-slow-disk
about: The disks of a minority become forty times slower; a majority with healthy disks keeps latency low.
seed: 1
duration: 40s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
disk: { sync: { lognormal: { median: 500us, p99: 4ms } } }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 10s, for: 15s, disk: { target: [n4, n5], sync: 40x } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 99% } }
  - { latency: { p90: "< 20ms" } } # a third slow disk more than doubles it
expect: pass
