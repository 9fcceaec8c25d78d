system: { protocol: toy, nodes: [a, b] }
