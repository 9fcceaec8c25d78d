system: { protocol: toy, nodes: 5 }
network: { loss: 1%, duplicate: 1%, loss: 2% }
