system: { protocol: toy, config: { electionTimeout: 150ms..300ms, batch: 0 } }
