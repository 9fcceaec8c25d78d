# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flapping-link
about: The links of n1 to n2 and of n3 to n4 come and go several times a second, at random. A follower that misses its leader for long enough deposes it.
seed: 1
duration: 60s
system: { protocol: raft, nodes: 5, config: { electionTimeout: 150ms..300ms, heartbeat: 50ms } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  # The clocks of the others start slow, so that n1 leads. Under n5, these links would carry nothing.
  - { at: 0s, for: 2s, clock: { target: [n2, n3, n4, n5], drift: -60% } }
  - { random: 2/s, from: 5s, until: 50s, stability: 100ms, for: 50ms..400ms, partition: { links: [[n1, n2]] } }
  - { random: 1/s, from: 5s, until: 50s, stability: 100ms, for: 50ms..400ms, partition: { links: [[n3, n4]] } }
checks:
  - linearizable
  - raft
  - { availability: { atLeast: 95% } }
  - { facts: { BecameLeader: ">= 2" } } # a leader at such a link is deposed
expect: pass
