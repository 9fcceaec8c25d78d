# lock/mutual-exclusion is broken: c1 wrote invoice = 1, overwriting the value 1 that c2 had written since its read
# (lost update)
# Run it: ./faultline replay f/lock.yaml
# Shrink further: ./faultline shrink f/lock.yaml
name: lock-flaw-l01-no-fencing-minimal
semantics: 8
duration: 2.0275s
system: { protocol: lock, nodes: { servers: 1, resources: 1 }, flaw: L01 }
operations:
  - { at: 1s, client: c1, hold: { lock: invoice, work: 200ms } }
  - { at: 1.2s, client: c2, hold: { lock: invoice, work: 10ms } }
faults:
  - { at: 1.1s, for: 925ms, pause: { target: c1 } }
checks: [lock/mutual-exclusion]
found:
  check: lock/mutual-exclusion
  version: 1.1.0+50d419b
  witness:
    - n1 became leader of term 1
    - r1 let c1 read invoice = 0
    - r1 let c2 write invoice = 1
    - r1 let c1 write invoice = 1

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 40 steps, and perhaps not all of them; the search was cut short:
#    1     577.8 ms  n1     log/election timeout fires: asked for pre-votes in term 0, stood for election in term 1,
#                           voted for n1 in term 1, became leader of term 1, appended entry 1 of term 1: no-op, appended
#                           entry 2 of term 1: TakeOffice[claim=643236090391318731]
#    2     578.8 ms  n1     has on its disk what it wrote before: committed entry 1 of term 1 in term 1, applied entry 1
#                           of term 1: no-op
#    3     579.3 ms  n1     has on its disk what it wrote before: committed entry 2 of term 1 in term 1, applied entry 2
#                           of term 1: TakeOffice[claim=643236090391318731], live sessions (value 0)
#    4    1000.0 ms  c1     asks: hold invoice 200ms: queueing (value 1)
#    5    1001.0 ms  n1     ClientRequest from c1 arrives: appended entry 3 of term 1: Open[client=c1], committed entry
#                           3 of term 1 in term 1, applied entry 3 of term 1: Open[client=c1], opened session 1 for c1,
#                           live sessions (value 1), acknowledged command 1 of c1, entry 3
#    6    1002.5 ms  c1     Answer from n1 arrives
#    7    1003.5 ms  n1     ClientRequest from c1 arrives: appended entry 4 of term 1: Call[session=1, delivered=0,
#                           request=Create[path=/recipes/locks/invoice/n, data=c1, ephemeral=true, sequential=true]],
#                           committed entry 4 of term 1 in term 1, applied entry 4 of term 1: Call[session=1,
#                           delivered=0, request=Create[path=/recipes/locks/invoice/n, data=c1, ephemeral=true,
#                           sequential=true]], created /recipes, created /recipes/locks, created /recipes/locks/invoice,
#                           created /recipes/locks/invoice/n0000000005 (c1), acknowledged command 2 of c1, entry 4
#    8    1005.0 ms  c1     Answer from n1 arrives
#    9    1006.0 ms  n1     ClientRequest from c1 arrives: appended entry 5 of term 1: Call[session=1, delivered=0,
#                           request=FindAhead[path=/recipes/locks/invoice/n0000000005]], committed entry 5 of term 1 in
#                           term 1, applied entry 5 of term 1: Call[session=1, delivered=0,
#                           request=FindAhead[path=/recipes/locks/invoice/n0000000005]], acknowledged command 3 of c1,
#                           entry 5
#   10    1007.5 ms  c1     Answer from n1 arrives: took its turn at /recipes/locks/invoice with token 5, queueing
#                           (value 0), holding (value 1), got the lock invoice
#   11    1008.5 ms  r1     ReadValue from c1 arrives: let c1 read invoice = 0
#   12    1010.0 ms  c1     ValueIs from r1 arrives
#   13    1100.0 ms  fault  pause c1 for 925ms
#   14    1200.0 ms  c2     asks: hold invoice 10ms: queueing (value 1)
#   15    1201.0 ms  n1     ClientRequest from c2 arrives: appended entry 6 of term 1: Open[client=c2], committed entry
#                           6 of term 1 in term 1, applied entry 6 of term 1: Open[client=c2], opened session 6 for c2,
#                           live sessions (value 2), acknowledged command 1 of c2, entry 6
#   16    1202.5 ms  c2     Answer from n1 arrives
#   17    1203.5 ms  n1     ClientRequest from c2 arrives: appended entry 7 of term 1: Call[session=6, delivered=0,
#                           request=Create[path=/recipes/locks/invoice/n, data=c2, ephemeral=true, sequential=true]],
#                           committed entry 7 of term 1 in term 1, applied entry 7 of term 1: Call[session=6,
#                           delivered=0, request=Create[path=/recipes/locks/invoice/n, data=c2, ephemeral=true,
#                           sequential=true]], created /recipes/locks/invoice/n0000000007 (c2), acknowledged command 2
#                           of c2, entry 7
#   18    1205.0 ms  c2     Answer from n1 arrives
#   19    1206.0 ms  n1     ClientRequest from c2 arrives: appended entry 8 of term 1: Call[session=6, delivered=0,
#                           request=FindAhead[path=/recipes/locks/invoice/n0000000007]], committed entry 8 of term 1 in
#                           term 1, applied entry 8 of term 1: Call[session=6, delivered=0,
#                           request=FindAhead[path=/recipes/locks/invoice/n0000000007]], set a watch of session 6 on
#                           /recipes/locks/invoice/n0000000005, acknowledged command 3 of c2, entry 8
#   20    1207.5 ms  c2     Answer from n1 arrives
#   21    1341.8 ms  c2     heartbeat fires
#   22    1342.8 ms  n1     ClientRequest from c2 arrives: as leader of term 1 began to answer reads, alone
#   23    1343.8 ms  c2     Answer from n1 arrives: saw the tree as of revision 8
#   24    1591.8 ms  c2     heartbeat fires
#   25    1592.8 ms  n1     ClientRequest from c2 arrives
#   26    1593.8 ms  c2     Answer from n1 arrives: saw the tree as of revision 8
#   27    1841.8 ms  c2     heartbeat fires
#   28    1842.8 ms  n1     ClientRequest from c2 arrives
#   29    1843.8 ms  c2     Answer from n1 arrives: saw the tree as of revision 8
#   30    2001.5 ms  n1     lease fires: appended entry 9 of term 1: Expire[office=1, session=1], committed entry 9 of
#                           term 1 in term 1, applied entry 9 of term 1: Expire[office=1, session=1], deleted
#                           /recipes/locks/invoice/n0000000005 (c1), ended session 1 of c1, live sessions (value 1)
#   31    2003.0 ms  c2     Notify from n1 arrives: heard of the change of /recipes/locks/invoice/n0000000005 at
#                           revision 9
#   32    2004.0 ms  n1     ClientRequest from c2 arrives: appended entry 10 of term 1: Call[session=6, delivered=1,
#                           request=FindAhead[path=/recipes/locks/invoice/n0000000007]], committed entry 10 of term 1 in
#                           term 1, applied entry 10 of term 1: Call[session=6, delivered=1,
#                           request=FindAhead[path=/recipes/locks/invoice/n0000000007]], acknowledged command 4 of c2,
#                           entry 10
#   33    2005.5 ms  c2     Answer from n1 arrives: took its turn at /recipes/locks/invoice with token 7, queueing
#                           (value 0), holding (value 1), got the lock invoice
#   34    2006.5 ms  r1     ReadValue from c2 arrives: let c2 read invoice = 0
#   35    2008.0 ms  c2     ValueIs from r1 arrives
#   36    2018.0 ms  c2     work fires
#   37    2019.0 ms  r1     WriteValue from c2 arrives: let c2 write invoice = 1
#   38    2025.0 ms  c1     work fires
#   39    2025.0 ms  c1     time limit fires: holding (value 0)
#   40    2026.0 ms  r1     WriteValue from c1 arrives: let c1 write invoice = 1
# Faultline's checksum of the lines above: 7c8dd9aa
