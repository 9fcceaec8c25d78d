# The primary crashes before it syncs an entry that it has sent, and is back before a takeover. It
# gives the entry's number to another write, which the backups take for a duplicate.
name: isr-resumed-term
duration: 6s
system: { protocol: isr, nodes: 3, flaw: resumed-term }
workload: { service: kv, clients: 8, rate: 400/s, mix: { put: 100% } }
faults:
  - { each: { disk: before-sync, node: n1, chance: 2% }, from: 1s, for: 20ms, crash: { target: n1 } }
expect: { violation: isr/agreement }
