system: { protocol: toy, nodes: 101 }
