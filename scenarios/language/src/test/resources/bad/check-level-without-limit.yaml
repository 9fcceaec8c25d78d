system: { protocol: toy, nodes: 5 }
checks: [{ level: inDoubt }]
