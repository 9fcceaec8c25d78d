# A relay is cut off from the broker with a batch in hand, pauses, and publishes the batch long after
# it has lost the lease. The broker does not fence it, and the events have left the consumer's window.
name: outbox-zombie-relay
duration: 6s
system: { protocol: outbox, flaw: zombie-relay }
workload: { service: kv, clients: 4, rate: 50/s, mix: { put: 100% } }
faults:
  - { at: 1s, drop: { message: Publish } }
  - { at: 1.15s, for: 3s, pause: { target: leader } }
expect: { violation: outbox/once-in-order }
