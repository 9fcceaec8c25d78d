# The consumer crashes after its ledger entries are durable and before their checkpoint is, so it
# fetches and applies them again.
name: outbox-separate-checkpoint
duration: 6s
system: { protocol: outbox, flaw: separate-checkpoint }
workload: { service: kv, clients: 4, rate: 50/s, mix: { put: 100% } }
faults:
  - { on: { disk: after-sync, node: s1, nth: 9 }, for: 200ms, crash: { target: s1 } }
expect: { violation: outbox/once-in-order }
