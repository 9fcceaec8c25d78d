# yaml-language-server: $schema=../../scenario.schema.json
name: saga-nobody-can-undo
about: Money cannot be given back for some orders. These are named and set aside, until somebody has mended it and resumes them.
seed: 1
duration: 20s
system:
  protocol: saga
  nodes: 3
  config:
    services: [payment, shipping]
    steps:
      - { do: charge, undo: refund, at: payment, take: 5 money, of: customer, sticks: 20% }
      - { do: ship, at: shipping, refuses: 30% }
workload: { service: orders, clients: 10, rate: 20/s, keys: { count: 50 }, mix: { order: 90%, resume: 10% } }
expect: pass
