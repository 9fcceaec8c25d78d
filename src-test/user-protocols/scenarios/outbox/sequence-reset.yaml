# The database restarts with an empty outbox and numbers its rows from 1 again. The relay's next
# poll deletes the new row as already published.
name: outbox-sequence-reset
duration: 6s
system: { protocol: outbox, flaw: sequence-reset }
operations:
  - { at: 100ms, client: c1, put: { key: k1, value: v1 } }
  - { at: 300ms, client: c1, put: { key: k1, value: v2 } }
  - { at: 2s, client: c1, put: { key: k1, value: v3 } }
faults:
  - { at: 1s, for: 200ms, crash: { target: d1 } }
expect: { violation: outbox/all-delivered }
