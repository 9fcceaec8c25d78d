# A relay crashes before it marks a published batch, so its successor publishes the batch again. The
# consumer has restarted in between, and no longer recognizes the events.
name: outbox-volatile-window
duration: 6s
system: { protocol: outbox, flaw: volatile-window }
workload: { service: kv, clients: 4, rate: 50/s, mix: { put: 100% } }
faults:
  - { at: 1s, drop: { message: PublishAck } }
  - { at: 1.15s, for: 2s, crash: { target: leader } }
  - { at: 1.5s, for: 200ms, crash: { target: s1 } }
expect: { violation: outbox/once-in-order }
