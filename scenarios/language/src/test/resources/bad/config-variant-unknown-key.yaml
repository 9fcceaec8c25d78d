system: { protocol: toy, config: { shape: { doted: { n1: 3 } } } }
