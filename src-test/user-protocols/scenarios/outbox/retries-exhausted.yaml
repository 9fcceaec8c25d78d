# The broker is down for longer than the relay retries. The relay marks the abandoned batch as
# published, so the database deletes events that the broker never got.
name: outbox-retries-exhausted
duration: 6s
system: { protocol: outbox, flaw: retries-exhausted }
workload: { service: kv, clients: 4, rate: 50/s, mix: { put: 100% } }
faults:
  - { at: 1s, for: 2s, crash: { target: b1 } }
expect: { violation: outbox/once-in-order }
