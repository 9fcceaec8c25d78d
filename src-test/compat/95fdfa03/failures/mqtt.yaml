# mqtt/no-duplicates is broken: s1 delivered v1 twice, although nobody resent it at QoS 1
# Run it: ./faultline replay min/mqtt.yaml
# Shrink further: ./faultline shrink min/mqtt.yaml
name: mqtt-flaw-q01-identifier-forgotten-minimal
semantics: 5
seed: 960
duration: 236.660948ms
system: { protocol: mqtt, config: { qos: 2 }, flaw: Q01 }
network: { tcp: { userTimeout: 925s } }
workload: { clients: 1, rate: 1/s, timeout: 30s }
operations:
  - { at: 226.74954ms, client: c1, publish: { payload: v1 } }
faults:
  - { at: 229.872283ms, for: 3.788665ms, crash: { target: s1 } }
checks: [mqtt/no-duplicates]
found:
  check: mqtt/no-duplicates
  version: 0.1.0+95fdfa0
  witness: [c1 published v1, s1 delivered v1 to its application]

# What has to happen, in 14 steps, and perhaps not all of them; the search was cut short:
#    1       1.0 ms  b1     Connect from c1 arrives: began a session with c1
#    2       1.0 ms  b1     Connect from s1 arrives: began a session with s1
#    3       2.5 ms  c1     ConnAck from b1 arrives: began a session with b1
#    4       3.0 ms  s1     ConnAck from b1 arrives: began a session with b1
#    5       4.5 ms  b1     Subscribe from s1 arrives
#    6       6.0 ms  s1     SubAck from b1 arrives: subscribed
#    7     226.7 ms  c1     asks: publish v1: published v1
#    8     228.2 ms  b1     Publish from c1 arrives
#    9     229.7 ms  s1     Publish from b1 arrives: delivered v1 to its application
#   10     229.9 ms  fault  crash s1 for 3.788665ms
#   11     234.7 ms  b1     connection lost: closed its connection to s1 because it was reset or refused
#   12     234.7 ms  b1     Connect from s1 arrives: resumed its session with s1
#   13     235.7 ms  s1     ConnAck from b1 arrives: resumed its session with b1
#   14     235.7 ms  s1     Publish from b1 arrives: delivered v1 to its application
