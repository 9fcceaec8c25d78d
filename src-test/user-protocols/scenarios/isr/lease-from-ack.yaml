# The primary is cut off while an acknowledgement is delayed. Its late arrival renews the lease after
# the backup has taken over, and the old primary serves a stale read.
name: isr-lease-from-ack
duration: 6s
system: { protocol: isr, nodes: 2, flaw: lease-from-ack }
operations:
  - { at: 1s, client: c1, put: { key: k1, value: old } }
  - { at: 2.6s, client: c2, put: { key: k1, value: new } }
  - { at: 3.6s, client: c1, get: { key: k1 } }
faults:
  - { at: 2s, delay: { from: n2, message: Ack, by: 1.5s } }
  - { at: 2.1s, for: 3s, partition: { oneWay: { from: n1, to: [n2, m1] } } }
  - { at: 2.1s, for: 3s, drop: { from: n2, to: n1, message: Transfer, count: 100 } }
  - { at: 2.1s, for: 3s, partition: [[c2], [n1]] }
expect: { violation: linearizable }
