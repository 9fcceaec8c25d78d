system: { protocol: toy, nodes: 5 }
<<: [{ seed: 2 }, 3]
