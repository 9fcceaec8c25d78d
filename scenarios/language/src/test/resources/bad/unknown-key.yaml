system: { protocol: toy, nodes: 5 }
netwrok: { loss: 1% }
