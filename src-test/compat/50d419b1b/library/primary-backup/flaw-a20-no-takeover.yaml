# yaml-language-server: $schema=../../scenario.schema.json
name: primary-backup-flaw-a20-no-takeover
about: The backups have every write but are never promoted. The store is down for as long as its primary is.
seed: 1
duration: 3s
system: { protocol: primary-backup, nodes: 3, flaw: A20 }
workload: { service: kv, clients: 2, rate: 20/s, keys: { count: 4 }, mix: { put: 100% } }
faults:
  - { at: 1s, crash: { target: n1 } }
fuzz: { duration: 3s, keep: [system, workload], faults: [crash] }
# Each client waits for the dead primary, so its later operations never start.
diagnostics: { ignore: [load/clients-behind] }
expect: { violation: liveness }
