system: { protocol: toy, flaw: T1 }
