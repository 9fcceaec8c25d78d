system: { protocol: toy }
fuzz: { burst: { between: [true, false] } }
