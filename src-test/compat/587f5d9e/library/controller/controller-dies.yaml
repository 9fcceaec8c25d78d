# yaml-language-server: $schema=../../scenario.schema.json
name: controller-controller-dies
about: The controller crashes. Releases wait in the tree until its session has ended and the other has taken over, and none is lost.
seed: 1
duration: 8s
system: { protocol: controller, nodes: { servers: 3, controllers: 2, workers: 3 } }
workload: { service: fleet, clients: 2, rate: 10/s, timeout: 3s }
faults:
  - { on: { fact: TookControl, after: 2s }, for: 3s, crash: { target: reporter } }
checks: [controller, { availability: { atLeast: 100% } }]
expect: pass
