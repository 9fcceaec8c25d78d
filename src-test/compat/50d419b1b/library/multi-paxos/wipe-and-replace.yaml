# yaml-language-server: $schema=../../scenario.schema.json
name: multi-paxos-wipe-and-replace
about: A server loses its disk and, having forgotten its promises, stays inactive until an operator adds it again as a new member.
seed: 1
duration: 40s
system: { protocol: multi-paxos, nodes: 3, config: { snapshotEvery: 500 } }
network: { latency: { lognormal: { median: 1ms, p99: 8ms } }, loss: 0.1%, duplicate: 0.1% }
workload: { service: kv, clients: 8, rate: 200/s, keys: { count: 16, distribution: zipf }, mix: { get: 60%, put: 30%, cas: 10% }, timeout: 1s }
faults:
  - { at: 8s, for: 1s, wipe: { target: n2 } }
  - { at: 14s, replace: { target: n2, by: n2 } }
  - { at: 24s, for: 4s, crash: { target: n1 } }
checks:
  - linearizable
  - multi-paxos
  - { availability: { atLeast: 97% } }
  # All three servers learn of the new member, which starts from a snapshot.
  - { facts: { MembersGovern: ">= 3" } }
  - { facts: { InstalledSnapshot: ">= 1" } }
expect: pass
