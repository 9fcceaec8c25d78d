system: { protocol: zab }
