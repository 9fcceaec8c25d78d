system: { protocol: toy, config: { shape: { dotted: { n1: 3 }, box: { width: 1, height: 1 } } } }
