system: { protocol: toy, nodes: 5 }
bounds: { events: 0 }
