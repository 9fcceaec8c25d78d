# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-roles-apart
about: Two servers propose, three accept and two learn; each role loses one server and the system keeps deciding.
seed: 1
duration: 40s
system:
  protocol: paxos
  nodes: 7
  config: { proposers: [n1, n2], acceptors: [n3, n4, n5], learners: [n6, n7], learning: from-acceptors }
workload: { service: decision, clients: 6, rate: 50/s, keys: { count: 500 }, timeout: 1s }
faults:
  - { at: 5s, for: 5s, crash: { target: n1 } }
  - { at: 15s, for: 5s, crash: { target: n4 } }
  - { at: 25s, for: 5s, crash: { target: n6 } }
checks:
  - linearizable
  - paxos
  - { availability: { atLeast: 99% } }
  # Seven servers start, and three of them restart.
  - { facts: { Started: ">= 10" } }
  # The learners hear from the acceptors, so no proposer announces a decision.
  - { messages: { Decided: "<= 0" } }
expect: pass
