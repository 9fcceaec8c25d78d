system: { protocol: toy, nodes: 5 }
seed: 1
seed: 2
