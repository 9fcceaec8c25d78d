system: { protocol: toy, nodes: 5 }
network: { latency: { empirical: { file: durations.csv } } }
