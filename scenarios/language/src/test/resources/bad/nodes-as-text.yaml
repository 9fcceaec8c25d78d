system: { protocol: toy, nodes: five }
