name: _x
system: { protocol: toy, nodes: 5 }
