# yaml-language-server: $schema=../../scenario.schema.json
name: quorum-store-staleness
about: How stale are reads with R = W = 1? On spinning disks, over half miss a write that was just acknowledged.
seed: 1
duration: 25s
system:
  protocol: quorum-store
  nodes: 3
  config:
    mode: dynamo
    n: 3
    r: 1
    w: 1
    conflicts: last-write-wins
    asyncReadRepair: false
    antiEntropy: false
    freshnessProbe: [0s, 3ms, 10ms, 20ms, 50ms, 100ms]
# The fit LNKD-DISK of Bailis et al., "Probabilistically Bounded Staleness for Practical Partial Quorums".
network:
  latency: 0s
  delays:
    - messages: [ReplicaWrite]
      by:
        mixture:
          - { share: 38%, of: { pareto: { least: 1.05ms, shape: 1.51 } } }
          - { share: 62%, of: { exponential: { mean: 5.464ms } } }
    - messages: [WriteAck, ReplicaRead, ReadResponse]
      by:
        mixture:
          - { share: 91.22%, of: { pareto: { least: 235us, shape: 10 } } }
          - { share: 8.78%, of: { exponential: { mean: 602.4us } } }
workload: { clients: 1, rate: 500/s, keys: { count: 10000 }, mix: { put: 85%, get: 15% } }
checks:
  - quorum-store
  - { figure: { freshAtZero: { atLeast: 42%, atMost: 46% } } }
  - { figure: { timeToFresh: { atMost: 100ms } } }
expect: pass
