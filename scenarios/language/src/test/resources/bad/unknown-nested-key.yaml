system: { protocol: toy, nodes: 5 }
network: { los: 1% }
