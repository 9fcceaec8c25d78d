system: { protocol: toy, nodes: 5 }
network: { fifo: maybe }
