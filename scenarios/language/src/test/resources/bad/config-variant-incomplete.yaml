system: { protocol: toy, config: { shape: { box: { width: 2 } } } }
