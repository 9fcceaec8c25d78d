system: { protocol: toy, spares: -1 }
