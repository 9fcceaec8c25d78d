system: { protocol: toy, nodes: 5 }
workload: { keys: { distribution: zip } }
