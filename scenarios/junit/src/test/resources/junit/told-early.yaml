name: told-early
about: A coordinator announces its decision before persisting it, and loses it in a crash.
duration: 1s
system: { protocol: two-phase-commit, flaw: T02 }
operations:
  - { at: 1ms, client: c1, update: { write: [k1, k2], value: v1 } }
explore: { crashes: 1, mayCrash: [n1], timeouts: 1, slowDisks: [n1] }
