system: { protocol: toy, nodes: 5 }
duration: -60s
