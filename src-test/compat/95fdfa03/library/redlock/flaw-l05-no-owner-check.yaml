# yaml-language-server: $schema=../../scenario.schema.json
name: redlock-flaw-l05-no-owner-check
about: A client that failed to acquire the lock unlocks all servers, as Redlock specifies. Without the owner check this frees the holder's lock, and the client's next attempt succeeds.
seed: 1
duration: 2s
system: { protocol: redlock, nodes: 5, flaw: L05 }
workload: { service: locks, clients: 2 }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 500ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
expect: { violation: redlock/mutual-exclusion }
