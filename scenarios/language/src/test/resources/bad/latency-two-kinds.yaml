system: { protocol: toy, nodes: 5 }
network: { latency: { constant: 1ms, uniform: 1ms..2ms } }
