# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-lost-updates
about: Is read-modify-write safe at the level ALL? No, of two concurrent updates the later timestamp erases the other.
seed: 1
duration: 5s
system:
  protocol: quorum-store
  nodes: 3
  config: { readConsistency: ALL, writeConsistency: ALL }
network: { latency: { lognormal: { median: 1ms, p99: 4ms } } }
workload: { clients: 5, rate: 100/s, keys: { count: 1 }, mix: { append: 100% } }
checks:
  - quorum-store
  - { availability: { atLeast: 100% } }
  - { figure: { lostUpdateShare: { atLeast: 20% } } }
expect: pass
