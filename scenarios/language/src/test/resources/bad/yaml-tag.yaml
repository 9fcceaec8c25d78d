system: { protocol: toy, nodes: 5 }
about: !!java.net.URL [x]
