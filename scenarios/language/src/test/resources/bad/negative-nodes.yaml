system: { protocol: toy, nodes: -3 }
