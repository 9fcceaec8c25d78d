system: { protocol: toy }
fuzz: { loss: { from: 0%, to: 5% } }
