# yaml-language-server: $schema=../../scenario.schema.json
name: logical-clocks-flaw-v02-partial-merge
about: A receiver merges only the sender's entry of the vector. An event then looks concurrent with a cause that reached it through a third server.
seed: 1
duration: 2s
system: { protocol: logical-clocks, nodes: 3, flaw: V02 }
workload: { service: timestamps, clients: 3, rate: 50/s }
expect: { violation: logical-clocks/vector-order }
