system: { protocol: toy, config: { shape: plan } }
