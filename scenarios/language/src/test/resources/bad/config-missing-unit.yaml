system: { protocol: toy, config: { heartbeat: 50 } }
