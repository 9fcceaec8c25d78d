name: a/b
system: { protocol: toy, nodes: 5 }
