system: { protocol: toy, nodes: 5 }
expect: { violation: toy/one-leeder }
