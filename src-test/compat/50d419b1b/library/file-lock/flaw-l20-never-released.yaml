# yaml-language-server: $schema=../../scenario.schema.json
name: file-lock-flaw-l20-never-released
about: A widely published sketch writes a timestamp into the file and deletes the file only if it equals the current time. The first client gets the lock, and it is never released.
seed: 1
duration: 2s
system: { protocol: file-lock, nodes: 1, flaw: L20 }
workload: { service: locks, clients: 2, rate: 5/s, keys: { count: 1 }, timeout: 3s }
# Each client waits for the lock, so its later operations never start.
diagnostics: { ignore: [load/clients-behind] }
expect: { violation: liveness }
