system: { protocol: toy, config: { batch: many } }
