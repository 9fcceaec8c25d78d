system: { nodes: 5 }
