system: { protocol: toy, nodes: 5 }
about: one: two
