system: { protocol: toy, config: { electionTimeout: 10ms..20ms, heartbeat: 50ms } }
