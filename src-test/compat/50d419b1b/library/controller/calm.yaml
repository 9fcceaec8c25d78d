# yaml-language-server: $schema=../../scenario.schema.json
name: controller-calm
about: With no faults, one of two controllers is elected and rolls out each release to the fleet, while the other stands by.
seed: 1
duration: 10s
system: { protocol: controller, nodes: { servers: 3, controllers: 2, workers: 3 } }
workload: { service: fleet, clients: 2, rate: 10/s }
checks: [controller, { availability: { atLeast: 100% } }]
expect: pass
