system: { protocol: toy, nodes: 5 }
checks: [linearizable]
