system: { protocol: toy, nodes: 5 }
seed: lucky
