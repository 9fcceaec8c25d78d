system: { protocol: toy }
fuzz: { latency: { between: [1, 5] } }
