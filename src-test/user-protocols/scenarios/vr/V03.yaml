# The primary crashes after it has sent a Prepare but before its own copy is durable. It restarts
# in the same view and gives that op-number to another request, which the backups take for a duplicate.
name: vr-V03
duration: 2s
system: { protocol: vr, nodes: 3, flaw: V03 }
operations:
  - { at: 510ms, client: c1, put: { key: k1, value: a } }
  - { at: 550ms, client: c2, put: { key: k1, value: b } }
faults:
  - { on: { disk: before-sync, node: n1 }, for: 20ms, crash: { target: n1 } }
expect: { violation: vr/agreement }
