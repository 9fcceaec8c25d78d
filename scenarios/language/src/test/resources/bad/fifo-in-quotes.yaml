system: { protocol: toy, nodes: 5 }
network: { fifo: "True" }
