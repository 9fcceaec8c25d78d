# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-quorum-grid
about: In a grid of three rows and columns a row prepares and a column accepts; two servers may be down, whichever they are.
seed: 1
duration: 20s
system:
  protocol: paxos
  nodes: 9
  config: { learners: [n1, n2], thrifty: true, quorum: { grid: { rows: 3, columns: 3 } } }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 5000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: [n5, n7] } }
# Three servers in each phase are enough, where a majority takes five: 12 messages and up to 4.
checks:
  - linearizable
  - paxos
  - { availability: { atLeast: 99% } }
  - { messagesPerOperation: "< 17" }
  - { latency: { p90: "< 15ms" } }
  # Nine servers start, and two of them restart.
  - { facts: { Started: ">= 11" } }
expect: pass
