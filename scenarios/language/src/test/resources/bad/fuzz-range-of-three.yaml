system: { protocol: toy }
fuzz: { loss: { between: [0%, 1%, 2%] } }
