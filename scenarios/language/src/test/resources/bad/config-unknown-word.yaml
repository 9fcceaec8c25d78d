system: { protocol: toy, config: { mode: any-servr } }
