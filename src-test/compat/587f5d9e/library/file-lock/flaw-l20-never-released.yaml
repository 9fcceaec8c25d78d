# yaml-language-server: $schema=../../scenario.schema.json
name: file-lock-flaw-l20-never-released
about: The sketch that articles print writes the time into the file, and deletes it only if that time is the present. The first client gets the lock, and nobody ever again.
seed: 1
duration: 2s
system: { protocol: file-lock, nodes: 1, flaw: L20 }
workload: { service: locks, clients: 2, rate: 5/s, keys: { count: 1 } }
expect: { violation: liveness }
