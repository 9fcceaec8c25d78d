system: { protocol: toy, nodes: 5 }
network: { loss: -0.1 }
