system: { protocol: toy, config: { batch: 1.5 } }
