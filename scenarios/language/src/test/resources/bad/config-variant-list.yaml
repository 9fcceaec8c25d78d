system: { protocol: toy, config: { shape: [plain] } }
