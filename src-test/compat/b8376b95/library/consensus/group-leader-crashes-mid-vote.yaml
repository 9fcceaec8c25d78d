# yaml-language-server: $schema=../../scenario.schema.json
name: consensus-group-leader-crashes-mid-vote
about: Each leader of a group crashes once while it gathers votes; the next member requests the same votes and forwards them.
seed: 1
duration: 10s
system:
  protocol: consensus
  nodes: 9
  config: { quorum: { groups: [[n1, n2, n3], [n4, n5, n6], [n7, n8, n9]] } }
network: { latency: 1ms }
workload: { service: decision, clients: 6, rate: 20/s, keys: { count: 1000 }, timeout: 1s }
faults:
  # A ballot begins, its members have been called to vote, and their votes are in flight to a leader that has crashed.
  - { on: { fact: BallotStarted, nth: 10, after: 3ms }, for: 2s, crash: { target: n4 } }
  - { on: { fact: BallotStarted, nth: 60, after: 3ms }, for: 2s, crash: { target: [n1, n7] } }
checks: [linearizable, consensus, { availability: { atLeast: 100% } }, { latency: { max: "< 300ms" } }]
expect: pass
