system: { protocol: toy, nodes: 5 }
expect: passed
