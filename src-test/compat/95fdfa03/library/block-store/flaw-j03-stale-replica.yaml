# yaml-language-server: $schema=../../scenario.schema.json
name: block-store-flaw-j03-stale-replica
about: A data node misses an append while it is down, and after its restart it serves the file without the appended data.
seed: 1
duration: 20s
system: { protocol: block-store, nodes: 2, flaw: J03, config: { hdfs: { dfs.replication: 2 } } }
workload: { service: files, clients: 1, timeout: 3m }
operations:
  - { at: 1s, client: c1, write: { key: k1, value: first } }
  - { at: 3s, client: c1, append: { key: k1, value: second } }
  - { at: 11s, client: c1, read: { key: k1 } }
faults:
  - { at: 2s, for: 3s, kill: { target: n1 } }
  - { at: 10s, for: 3s, kill: { target: n2 } }
expect: { violation: block-store/no-stale-replica }
