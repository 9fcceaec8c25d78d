system: { protocol: toy, nodes: 5 }
duration: 0s
