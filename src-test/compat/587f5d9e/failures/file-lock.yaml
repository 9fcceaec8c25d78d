# file-lock/mutual-exclusion is broken: c2 wrote invoice = 2 over the 2 that c3 had written since it read
# Run it: ./faultline replay min/file-lock.yaml
# Make it smaller: ./faultline shrink min/file-lock.yaml
name: file-lock-flaw-l05-no-owner-check-minimal
duration: 3s
system: { protocol: file-lock, flaw: L05 }
workload: { clients: 3, timeout: 2s }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 10ms } }
  - { at: 2s, client: c2, hold: { lock: invoice, work: 500ms } }
  - { at: 2.3s, client: c3, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 1s, delay: { from: c1, to: n1, message: Release, count: 1, by: 1.2s } }
checks: [file-lock/mutual-exclusion]
found:
  check: file-lock/mutual-exclusion
  version: 0.1.0+587f5d9
  witness: [r1 let c2 read invoice = 1, r1 let c2 write invoice = 2]

# What has to happen, in 25 steps, and perhaps not all of them; the search was cut short:
#    1    1000.0 ms  fault  delay Release c1 → n1 by 1.2s
#    2    1000.0 ms  c1     asks: hold invoice 10ms: queueing (value 1)
#    3    1001.0 ms  n1     Take from c1 arrives: gave invoice to c1 #1
#    4    1002.5 ms  c1     Taken from n1 arrives: queueing (value 0), holding (value 1), got the lock invoice
#    5    1003.5 ms  r1     ReadValue from c1 arrives: let c1 read invoice = 0
#    6    1004.5 ms  c1     ValueIs from r1 arrives
#    7    1014.5 ms  c1     work fires
#    8    1015.5 ms  r1     WriteValue from c1 arrives: let c1 write invoice = 1
#    9    1017.0 ms  c1     ValueWritten from r1 arrives: holding (value 0), Hold[lock=invoice, work=10ms]
#   10    2000.0 ms  c2     asks: hold invoice 500ms: queueing (value 1)
#   11    2001.0 ms  n1     Take from c2 arrives: found that invoice of c1 #1 had run out, gave invoice to c2 #1
#   12    2002.5 ms  c2     Taken from n1 arrives: queueing (value 0), holding (value 1), got the lock invoice
#   13    2003.5 ms  r1     ReadValue from c2 arrives: let c2 read invoice = 1
#   14    2004.5 ms  c2     ValueIs from r1 arrives
#   15    2218.0 ms  n1     Release from c1 arrives: removed invoice of c2 #1 when c1 #1 released
#   16    2300.0 ms  c3     asks: hold invoice 10ms: queueing (value 1)
#   17    2301.0 ms  n1     Take from c3 arrives: gave invoice to c3 #1
#   18    2302.5 ms  c3     Taken from n1 arrives: queueing (value 0), holding (value 1), got the lock invoice
#   19    2303.5 ms  r1     ReadValue from c3 arrives: let c3 read invoice = 1
#   20    2304.5 ms  c3     ValueIs from r1 arrives
#   21    2314.5 ms  c3     work fires
#   22    2315.5 ms  r1     WriteValue from c3 arrives: let c3 write invoice = 2
#   23    2317.0 ms  c3     ValueWritten from r1 arrives: holding (value 0), Hold[lock=invoice, work=10ms]
#   24    2504.5 ms  c2     work fires
#   25    2505.5 ms  r1     WriteValue from c2 arrives: let c2 write invoice = 2
