# redlock/mutual-exclusion is broken: c1 wrote invoice = 1 over the 1 that c2 had written since it read
# Run it: ./faultline replay min/redlock.yaml
# Make it smaller: ./faultline shrink min/redlock.yaml
name: redlock-flaw-l02-clock-jump-minimal
seed: 687
duration: 535.16401ms
system: { protocol: redlock, nodes: { servers: 1, resources: 1 }, flaw: L02 }
operations:
  - { at: 28.66401ms, client: c1, hold: { lock: invoice, work: 500ms } }
  - { at: 50.52273ms, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 39.59337ms, clock: { target: n1, jump: 60s } }
checks: [redlock/mutual-exclusion]
found:
  check: redlock/mutual-exclusion
  version: 0.1.0+587f5d9
  witness: [r1 let c1 read invoice = 0, r1 let c1 write invoice = 1]

# What has to happen, in 16 steps, and perhaps not all of them; the search was cut short:
#    1      28.7 ms  c1     asks: hold invoice 500ms: queueing (value 1)
#    2      29.7 ms  n1     Take from c1 arrives: gave invoice to c1 #1
#    3      30.7 ms  c1     Taken from n1 arrives: queueing (value 0), holding (value 1), got the lock invoice
#    4      31.7 ms  r1     ReadValue from c1 arrives: let c1 read invoice = 0
#    5      32.7 ms  c1     ValueIs from r1 arrives
#    6      39.6 ms  fault  clock n1 jumps 60s for 495.57064ms
#    7      50.5 ms  c2     asks: hold invoice 10ms: queueing (value 1)
#    8      51.5 ms  n1     Take from c2 arrives: found that invoice of c1 #1 had run out, gave invoice to c2 #1
#    9      52.5 ms  c2     Taken from n1 arrives: queueing (value 0), holding (value 1), got the lock invoice
#   10      53.5 ms  r1     ReadValue from c2 arrives: let c2 read invoice = 0
#   11      54.5 ms  c2     ValueIs from r1 arrives
#   12      64.5 ms  c2     work fires
#   13      65.5 ms  r1     WriteValue from c2 arrives: let c2 write invoice = 1
#   14      67.0 ms  c2     ValueWritten from r1 arrives: holding (value 0), Hold[lock=invoice, work=10ms]
#   15     532.7 ms  c1     work fires
#   16     533.7 ms  r1     WriteValue from c1 arrives: let c1 write invoice = 1
