name: 2024
system: { protocol: toy, nodes: 5 }
