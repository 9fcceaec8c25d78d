# One run: a system, a workload, faults and checks.
#   run it      ${command} run ${file}
#   every key   ${command} show ${file} --effective
name: ${name}
about: What this scenario shows, in one sentence.
seed: 1                    # same seed, same run
duration: 30s              # of virtual time; a fault-free recovery phase follows

system:
  protocol: raft           # '${command} list protocols' names them all
  nodes: 5                 # n1 to n5

network:
  latency: 1ms..5ms        # drawn at random for each message
  loss: 0.1%

workload:
  service: kv              # '${command} list services' names them all
  clients: 4               # c1 to c4
  rate: 100/s              # of all clients together
  keys: { count: 8, distribution: zipf }
  timeout: 1s

faults:                    # '${command} list faults' names them all
  - { at: 8s, for: 6s, partition: [[n1, n2], [n3, n4, n5]] }
  - { at: 20s, for: 2s, crash: { target: leader } }

# 'checks' adds gates to the system's own checks: '${command} list checks'.
expect: pass
