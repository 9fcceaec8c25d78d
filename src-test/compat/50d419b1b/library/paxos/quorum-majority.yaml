# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-quorum-majority
about: A majority of nine servers decides with any four of them down.
seed: 1
duration: 20s
system:
  protocol: paxos
  nodes: 9
  config: { learners: [n1, n2], thrifty: true, quorum: majority }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 5000 }, timeout: 1s }
faults:
  - { at: 5s, for: 10s, crash: { target: [n3, n4, n5, n6] } }
# Five servers are asked twice and answer twice: 20 messages, and up to 4 with the client and the learners.
checks:
  - linearizable
  - paxos
  - { availability: { atLeast: 99% } }
  - { messagesPerOperation: "< 25" }
  - { latency: { p90: "< 15ms" } }
  # Nine servers start, and four of them restart.
  - { facts: { Started: ">= 13" } }
expect: pass
