# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flapping-link
about: The links of n1 to n2 and of n3 to n4 come and go several times a second, at random.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { random: 2/s, from: 5s, until: 50s, stability: 100ms, for: 50ms..400ms, partition: { links: [[n1, n2]] } }
  - { random: 1/s, from: 5s, until: 50s, stability: 100ms, for: 50ms..400ms, partition: { links: [[n3, n4]] } }
checks: [linearizable, raft, { availability: { atLeast: 95% } }]
expect: pass
