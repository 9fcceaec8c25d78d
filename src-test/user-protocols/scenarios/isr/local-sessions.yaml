# The primary crashes after it has replicated an append and before it replies. Its successor has no
# record of the request, and applies the retry again.
name: isr-local-sessions
duration: 6s
system: { protocol: isr, nodes: 3, flaw: local-sessions }
operations:
  - { at: 2s, client: c1, append: { key: k1, value: a } }
  - { at: 4s, client: c1, get: { key: k1 } }
faults:
  - { on: { fact: Prepared }, for: 2s, crash: { target: n1 } }
expect: { violation: linearizable }
