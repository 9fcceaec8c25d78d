system: { protocol: toy, nodes: 5 }
network: { links: [{ from: n1, to: n9, loss: 1% }] }
