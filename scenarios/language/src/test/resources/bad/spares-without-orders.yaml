system: { protocol: toy, nodes: 3, spares: 1 }
