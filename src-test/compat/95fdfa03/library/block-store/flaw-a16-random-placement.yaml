# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-flaw-a16-random-placement
about: Twelve data nodes are meant to form four copysets, but replicas go to random nodes, so far more triples of failures lose a block.
seed: 1
duration: 10s
system: { protocol: block-store, nodes: 12, flaw: A16, config: { placement: copysets, preloadedBlocks: 1000 } }
workload: { service: files, clients: 1, rate: 2/s, timeout: 3m }
expect: { violation: block-store/placement }
