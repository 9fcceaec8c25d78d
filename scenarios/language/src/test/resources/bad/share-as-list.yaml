system: { protocol: toy, nodes: 5 }
network: { loss: [1%] }
