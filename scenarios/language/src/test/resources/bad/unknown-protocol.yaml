system: { protocol: toi }
