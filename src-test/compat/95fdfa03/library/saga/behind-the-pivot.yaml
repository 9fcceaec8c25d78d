# yaml-language-server: $schema=../../scenario.schema.json
name: saga-behind-the-pivot
about: Shipping is the pivot step and cannot be compensated. While the service that closes orders is down, shipped orders wait, and they are closed once it is back.
seed: 1
duration: 15s
system:
  protocol: saga
  nodes: 4
  config:
    services: [payment, shipping, archive]
    steps:
      - { do: charge, undo: refund, at: payment, take: 5 money, of: customer }
      - { do: ship, at: shipping, pivot: true }
      - { do: close, at: archive }
workload: { service: orders, clients: 20, rate: 20/s, keys: { count: 100 }, timeout: 10s }
faults:
  - { at: 5s, for: 3s, crash: { target: archive } }
checks: [saga, { gauge: { completing: { most: "> 5" } } }]
expect: pass
