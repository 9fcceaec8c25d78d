# yaml-language-server: $schema=../../scenario.schema.json
name: controller-flaw-f20-no-epochs
about: The same cut, and workers that obey anybody. The deposed controller rolls one of them back, and its successor never learns of it.
seed: 1
duration: 7s
system: { protocol: controller, nodes: { servers: 3, controllers: 2, workers: 3 }, flaw: F20 }
workload: { service: fleet, clients: 1, timeout: 3s }
operations:
  - { at: 2s, client: c1, deploy: { release: v1 } }
  - { at: 3s, client: c1, deploy: { release: v2 } }
faults:
  - { at: 0s, for: 1s, crash: { target: m2 } }
  - { at: 1.9s, for: 2.5s, partition: [[m1], [w3]] }
  - { at: 2.2s, for: 4s, partition: [[m1], [servers]] }
expect: { violation: controller/deposed-refused }
