# coordination/watches-never-lost is broken: c2 saw revision 6 and had not heard of the change of /config/database at 6
# Run it: ./faultline replay min/coordination.yaml
# Make it smaller: ./faultline shrink min/coordination.yaml
name: coordination-flaw-z20-lost-notice-minimal
seed: 267
duration: 656.104208ms
system: { protocol: coordination, nodes: 1, flaw: Z20 }
operations:
  - { at: 373.66819ms, client: c1, create: { path: /config/database, data: db1 } }
  - { at: 403.104208ms, client: c2, watch: { path: /config/database } }
  - { at: 461.976244ms, client: c1, setData: { path: /config/database, data: db2 } }
faults:
  - { at: 447.92427ms, drop: { message: Notify, count: 1 } }
checks: [coordination/watches-never-lost]
found:
  check: coordination/watches-never-lost
  version: 0.1.0+587f5d9
  witness: [n1 became leader of term 1, n1 set /config/database = db2, c2 saw the tree as of revision 6]

# What has to happen, in 20 steps, and perhaps not all of them; the search was cut short:
#    1     371.1 ms  n1     log/election timeout fires: asked for pre-votes in term 0, stood for election in term 1,
#                           voted for n1 in term 1, became leader of term 1, appended entry 1 of term 1: no-op, appended
#                           entry 2 of term 1: TakeOffice[claim=-5644587449992585097]
#    2     372.1 ms  n1     has on its disk what it wrote before: committed entry 1 of term 1 in term 1, applied entry 1
#                           of term 1: no-op
#    3     372.6 ms  n1     has on its disk what it wrote before: committed entry 2 of term 1 in term 1, applied entry 2
#                           of term 1: TakeOffice[claim=-5644587449992585097], live sessions (value 0)
#    4     373.7 ms  c1     asks: create /config/database db1
#    5     374.7 ms  n1     ClientRequest from c1 arrives: appended entry 3 of term 1: Open[client=c1], committed entry
#                           3 of term 1 in term 1, applied entry 3 of term 1: Open[client=c1], opened session 1 for c1,
#                           live sessions (value 1), acknowledged command 1 of c1, entry 3
#    6     376.2 ms  c1     Answer from n1 arrives
#    7     377.2 ms  n1     ClientRequest from c1 arrives: appended entry 4 of term 1: Call[session=1, delivered=0,
#                           request=Create[path=/config/database, data=db1, ephemeral=false, sequential=false]],
#                           committed entry 4 of term 1 in term 1, applied entry 4 of term 1: Call[session=1,
#                           delivered=0, request=Create[path=/config/database, data=db1, ephemeral=false,
#                           sequential=false]], created /config, created /config/database, acknowledged command 2 of c1,
#                           entry 4
#    8     378.7 ms  c1     Answer from n1 arrives: Create[path=/config/database, data=db1]
#    9     403.1 ms  c2     asks: watch /config/database
#   10     404.1 ms  n1     ClientRequest from c2 arrives: appended entry 5 of term 1: Open[client=c2], committed entry
#                           5 of term 1 in term 1, applied entry 5 of term 1: Open[client=c2], opened session 4 for c2,
#                           live sessions (value 2), acknowledged command 1 of c2, entry 5
#   11     405.6 ms  c2     Answer from n1 arrives
#   12     406.6 ms  n1     ClientRequest from c2 arrives: appended entry 6 of term 1: Call[session=4, delivered=0,
#                           request=Look[at=/config/database, watching=true]], committed entry 6 of term 1 in term 1,
#                           applied entry 6 of term 1: Call[session=4, delivered=0, request=Look[at=/config/database,
#                           watching=true]], set a watch of session 4 on /config/database, acknowledged command 2 of c2,
#                           entry 6
#   13     408.1 ms  c2     Answer from n1 arrives: WatchEntry[path=/config/database]
#   14     447.9 ms  fault  drop Notify all → all
#   15     462.0 ms  c1     asks: setData /config/database db2
#   16     463.0 ms  n1     ClientRequest from c1 arrives: appended entry 7 of term 1: Call[session=1, delivered=0,
#                           request=Update[path=/config/database, data=db2, version=Optional.empty]], committed entry 7
#                           of term 1 in term 1, applied entry 7 of term 1: Call[session=1, delivered=0,
#                           request=Update[path=/config/database, data=db2, version=Optional.empty]], set
#                           /config/database = db2, acknowledged command 3 of c1, entry 7
#   17     464.5 ms  c1     Answer from n1 arrives: SetData[path=/config/database, data=db2]
#   18     653.1 ms  c2     heartbeat fires
#   19     654.1 ms  n1     ClientRequest from c2 arrives: as leader of term 1 began to answer reads, alone
#   20     655.1 ms  c2     Answer from n1 arrives: saw the tree as of revision 6
