system: { protocol: toy, nodes: 5 }
? [a, b]
: 1
