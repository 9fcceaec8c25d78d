system: { protocol: toy, nodes: 5 }
network: { latency: { pareto: { least: 1ms, shape: 0 } } }
