system: { protocol: toy }
fuzz: { faults: [crush] }
