system: { protocol: toy }
fuzz: { keep: [seed] }
