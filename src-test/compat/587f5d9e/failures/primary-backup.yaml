# primary-backup/loss-within-lag is broken: n2 took over at a lag of 0, and lacks 1 of the writes that n1 acknowledged
# Run it: ./faultline replay min/primary-backup.yaml
# Make it smaller: ./faultline shrink min/primary-backup.yaml
name: primary-backup-flaw-a02-no-fencing-minimal
seed: 907
duration: 1.110996195s
system: { protocol: primary-backup, nodes: { servers: 2, monitors: 1 }, config: { mode: asynchronous }, flaw: A02 }
operations:
  - { at: 508.496195ms, client: c1, put: { key: k1, value: c1-17 } }
faults:
  - { at: 59.024937ms, for: 1s, partition: [[n1, c1], [n2, m1]] }
checks: [primary-backup/loss-within-lag]
found:
  check: primary-backup/loss-within-lag
  version: 0.1.0+587f5d9
  witness:
    - n1 led in epoch 1
    - "n2 became primary of epoch 2, with a log up to entry 1 of epoch 1"
    - n2 led in epoch 2
    - "n1 acknowledged write 1 of c1, entry 2 of epoch 1"

# What has to happen, in 21 steps, and perhaps not all of them; the search was cut short:
#    1       1.0 ms  m1     Bid from n1 arrives
#    2       2.5 ms  n1     Grant from m1 arrives
#    3       4.0 ms  n2     Fence from n1 arrives
#    4       5.5 ms  n1     Stopped from n2 arrives
#    5       6.5 ms  m1     Heartbeat from n1 arrives
#    6      59.0 ms  fault  partition n1 c1 | n2 m1 for 1s
#    7     506.5 ms  m1     suspicion fires: suspected n1
#    8     507.5 ms  n2     Vacant from m1 arrives
#    9     508.5 ms  c1     asks: put k1 c1-17
#   10     508.5 ms  m1     Bid from n2 arrives
#   11     510.0 ms  n2     Grant from m1 arrives
#   12     610.5 ms  n2     heartbeat fires
#   13     611.5 ms  m1     Heartbeat from n2 arrives
#   14     613.0 ms  n2     Noted from m1 arrives: had [n2] in sync, became primary of epoch 2, led in epoch 2, measured
#                           a lag of 0, active groups (value 1)
#   15     710.5 ms  n2     heartbeat fires: held the data up to entry 1 of epoch 2
#   16    1010.5 ms  n2     heartbeat fires: suspected n1, active groups (value 0)
#   17    1105.5 ms  n1     heartbeat fires
#   18    1106.5 ms  m1     Heartbeat from n1 arrives
#   19    1107.5 ms  n1     Noted from m1 arrives: had [n1, n2] in sync, became primary of epoch 1, led in epoch 1,
#                           measured a lag of 1, active groups (value 1)
#   20    1108.5 ms  c1     retry fires
#   21    1109.5 ms  n1     Request from c1 arrives: measured a lag of 2, executed write 1 of c1 as entry 2 of epoch 1,
#                           acknowledged write 1 of c1, entry 2 of epoch 1
