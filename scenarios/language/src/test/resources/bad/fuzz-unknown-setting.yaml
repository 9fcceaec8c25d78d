system: { protocol: toy }
fuzz: { config: { heartbeets: 1ms } }
