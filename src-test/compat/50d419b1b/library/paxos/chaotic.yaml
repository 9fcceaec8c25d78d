# yaml-language-server: $schema=../../scenario.schema.json
name: paxos-chaotic
about: Loss, duplicates, crashes and pauses, never of more than two of five servers; each key still gets a single value.
seed: 1
duration: 60s
system: { protocol: paxos, nodes: 5 }
network: { latency: { lognormal: { median: 2ms, p99: 40ms } }, loss: 3%, duplicate: 2% }
disk: { sync: 500us..5ms }
clocks: { drift: 1% }
workload: { service: decision, clients: 8, rate: 40/s, keys: { count: 400 }, timeout: 2s }
faults:
  - { each: { fact: Issued, chance: 10%, after: 0s..3ms }, for: 50ms..500ms, crash: { target: reporter } }
  - { random: 1/s, for: 50ms..800ms, pause: { target: { random: 1 } } }
checks:
  - linearizable
  - paxos
  # Servers restart again and again.
  - { facts: { Started: ">= 50" } }
expect: pass
