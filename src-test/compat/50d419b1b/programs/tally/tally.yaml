name: tally-lost-reply
duration: 2s
system: { protocol: tally, nodes: 1, config: { compactEvery: 2 } }
operations:
  - { at: 100ms, client: c1, add: { key: visits, amount: 3 } }
  - { at: 900ms, client: c2, total: { key: visits } }
faults:
  - { at: 0s, drop: { message: Reply } }
