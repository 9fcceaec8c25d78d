system: { protocol: toy, config: { shape: dotted } }
