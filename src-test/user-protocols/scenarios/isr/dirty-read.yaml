# Just after it is cut off, the primary still has its leases and shows a write that no backup has.
# The write is lost in the failover.
name: isr-dirty-read
duration: 6s
system: { protocol: isr, nodes: 3, flaw: dirty-read }
operations:
  - { at: 1s, client: c1, put: { key: k1, value: old } }
  - { at: 2.01s, client: c1, put: { key: k1, value: new } }
  - { at: 2.03s, client: c2, get: { key: k1 } }
  - { at: 4s, client: c2, get: { key: k1 } }
faults:
  - { at: 2s, for: 3s, partition: [[n1, c1], [n2, n3, m1]] }
expect: { violation: linearizable }
