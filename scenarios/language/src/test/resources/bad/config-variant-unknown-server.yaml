system: { protocol: toy, config: { shape: { dotted: { n1: 3, n4: 1 } } } }
