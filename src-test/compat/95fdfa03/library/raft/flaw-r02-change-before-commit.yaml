# yaml-language-server: $schema=../../scenario.schema.json
name: raft-flaw-r02-change-before-commit
about: A new leader changes the membership before it has committed an entry of its own term (Ongaro, raft-dev, 2015). Leaders are cut off again and again while a spare is added or a member removed, and their successors act on such an admin command at once.
seed: 1
duration: 30s
system: { protocol: raft, nodes: 4, spares: 1, flaw: R02 }
network: { latency: 5ms..15ms }
workload: { service: kv, clients: 4, rate: 50/s, timeout: 1s }
faults:
  - { id: grow, every: 3s, from: 2s, for: 2s, add: { target: spare } }
  - { id: shrink, every: 3s, from: 3.5s, for: 1.4s, remove: { target: { random: 1 } } }
  - { id: depose, every: 1.5s, from: 2.01s, for: 1s, partition: { isolate: leader } }
fuzz: { keep: [system, faults] }
expect: { violation: raft/one-change-at-a-time }
