# The broker's sync outlasts the relay's timeout, and the broker acknowledges the retry as a duplicate.
# It then crashes and loses the batch, which the database has already deleted.
name: outbox-early-retry-ack
seed: 2
duration: 6s
system: { protocol: outbox, flaw: early-retry-ack }
workload: { service: kv, clients: 4, rate: 50/s, mix: { put: 100% } }
faults:
  - { at: 1s, for: 1s, disk: { target: b1, sync: 4000x } }
  - { at: 1.9s, for: 200ms, crash: { target: b1 } }
expect: { violation: outbox/once-in-order }
