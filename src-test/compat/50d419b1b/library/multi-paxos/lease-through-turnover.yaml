# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-lease-through-turnover
about: Two members do not learn that they were replaced and elect their own leader. Servers that have heard from the real leader ignore it, so the real leader's lease holds.
seed: 4
duration: 15s
system:
  protocol: multi-paxos
  nodes: 3
  spares: 2
  config: { reads: lease, electionTimeout: 1s..1200ms, clientRetry: 50ms }
network: { latency: 1ms }
workload: { service: kv, clients: 40, rate: 400/s, keys: { count: 1 }, mix: { get: 90%, put: 10% }, timeout: 3s }
faults:
  # The leader must be the member that stays, whichever server won the first election.
  - { at: 3s, transfer: { target: n3 } }
  - { at: 6s, members: { target: [n3, n4, n5] } }
  # n1 and n2 miss the message that would tell them that the others now govern.
  - { on: { fact: MembersGovern, nth: 1 }, for: 890ms, partition: [[n1, n2], [n3, n4, n5]] }
  # The leader is cut off before their election timeouts expire, so it does not hear of its rival.
  - { at: 6950ms, for: 3s, partition: [[n3], [n1, n2, n4, n5]] }
checks:
  - linearizable
  - multi-paxos
  # The first leader, that of the replaced members, and the successor of n3.
  - { facts: { BecameLeader: ">= 3" } }
  - { facts: { ReadByLease: ">= 1" } }
expect: pass
