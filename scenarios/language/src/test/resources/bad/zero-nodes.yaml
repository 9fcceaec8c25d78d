system: { protocol: toy, nodes: 0 }
