name: leasecache
about: Three caches serve a read-mostly load while the origin restarts.
duration: 10s
system: { protocol: leasecache, nodes: 4 }
network: { latency: 1ms..5ms }
workload:
  service: kv
  clients: 4
  rate: 80/s
  keys: { count: 4 }
  mix: { get: 70%, put: 20%, append: 5%, cas: 5% }
  timeout: 2s
faults:
  - { at: 4s, for: 200ms, crash: { target: n1 } }
expect: pass
