system: { protocol: toy, nodes: 5 }
recorded: { version: x, fingerprint: 12 }
