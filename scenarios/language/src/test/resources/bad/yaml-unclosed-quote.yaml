name: "x
system: { protocol: toy, nodes: 5 }
