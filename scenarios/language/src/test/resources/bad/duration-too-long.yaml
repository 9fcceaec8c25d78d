system: { protocol: toy, nodes: 5 }
duration: 999999h
