# yaml-language-server: $schema=../../scenario.schema.json
name: controller-calm
about: With nothing going wrong, one of two controllers is elected and brings each release to the fleet; the other waits.
seed: 1
duration: 10s
system: { protocol: controller, nodes: { servers: 3, controllers: 2, workers: 3 } }
workload: { service: fleet, clients: 2, rate: 10/s }
checks: [controller, { availability: { atLeast: 99% } }]
expect: pass
