system: { protocol: toy, config: { electionTimeout: 300ms..150ms } }
