# raft/election-safety is broken: term 4 has two leaders, n3 and n2
# Run it: ./faultline replay f/raft.yaml
# Shrink further: ./faultline shrink f/raft.yaml
name: raft-flaw-r04-forgotten-vote-minimal
semantics: 8
duration: 1.70631436s
system: { protocol: raft, config: { electionTimeout: 150ms..170ms }, flaw: R04 }
network: { latency: 1ms..30ms }
operations:
  - { at: 33.922807ms, client: c1, get: { key: k5 } }
  - { at: 468.677782ms, client: c1, get: { key: k2 } }
faults:
  - { at: 500ms, for: 300ms, drop: { message: AppendEntries, count: 1000 } }
  - { at: 1.5s, for: 300ms, drop: { message: AppendEntries, count: 1000 } }
  - { at: 1.65631436s, for: 1.697212ms, crash: { target: n1 } }
checks: [raft/election-safety]
found:
  check: raft/election-safety
  version: 1.1.0+50d419b
  witness:
    - n2 became leader of term 2
    - n1 became leader of term 3
    - n3 became leader of term 4
    - n2 became leader of term 4

# These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.
# What has to happen, in 141 steps, and perhaps not all of them; the search was cut short:
#    1      33.9 ms  c1     asks: get k5
#    2      62.9 ms  n3     ClientRequest from c1 arrives
#    3      80.5 ms  c1     NotLeader from n3 arrives
#    4     130.5 ms  c1     retry fires
#    5     153.4 ms  n3     election timeout fires: stood for election in term 1, voted for n3 in term 1
#    6     154.3 ms  n2     election timeout fires: stood for election in term 1, voted for n2 in term 1
#    7     154.4 ms  n1     ClientRequest from c1 arrives
#    8     156.8 ms  c1     NotLeader from n1 arrives
#    9     168.5 ms  n1     election timeout fires: stood for election in term 1, voted for n1 in term 1
#   10     206.8 ms  c1     retry fires
#   11     221.5 ms  n2     ClientRequest from c1 arrives
#   12     225.7 ms  c1     NotLeader from n2 arrives
#   13     275.7 ms  c1     retry fires
#   14     300.2 ms  n3     ClientRequest from c1 arrives
#   15     312.7 ms  n2     election timeout fires: stood for election in term 2, voted for n2 in term 2
#   16     317.3 ms  c1     NotLeader from n3 arrives
#   17     319.7 ms  n3     election timeout fires: stood for election in term 2, voted for n3 in term 2
#   18     326.3 ms  n1     RequestVote from n2 arrives: became a follower in term 2, voted for n2 in term 2
#   19     337.2 ms  n2     Vote from n1 arrives: became leader of term 2, appended entry 1 of term 2: no-op
#   20     356.9 ms  n1     AppendEntries from n2 arrives: appended entry 1 of term 2: no-op
#   21     367.3 ms  c1     retry fires
#   22     387.2 ms  n2     heartbeat fires
#   23     393.4 ms  n1     ClientRequest from c1 arrives
#   24     394.5 ms  n3     AppendEntries from n2 arrives: became a follower in term 2, appended entry 1 of term 2:
#                           no-op
#   25     412.3 ms  c1     NotLeader from n1 arrives
#   26     424.6 ms  n2     AppendAccepted from n3 arrives: as leader of term 2 learned that n3 has entry 1, committed
#                           entry 1 of term 2 in term 2, applied entry 1 of term 2: no-op
#   27     437.2 ms  n2     heartbeat fires
#   28     439.4 ms  n2     ClientRequest from c1 arrives: as leader of term 2 began to answer reads
#   29     451.9 ms  n3     AppendEntries from n2 arrives: committed entry 1 of term 2 in term 2, applied entry 1 of
#                           term 2: no-op
#   30     454.2 ms  n2     AppendAccepted from n3 arrives
#   31     462.1 ms  n3     AppendEntries from n2 arrives
#   32     465.5 ms  n1     AppendEntries from n2 arrives
#   33     470.4 ms  n2     AppendAccepted from n3 arrives
#   34     487.2 ms  n2     heartbeat fires
#   35     489.5 ms  n3     AppendEntries from n2 arrives
#   36     493.6 ms  c1     Answer from n2 arrives: got k5 absent
#   37     493.6 ms  c1     asks: get k2
#   38     494.1 ms  n2     AppendAccepted from n1 arrives
#   39     498.5 ms  n2     ClientRequest from c1 arrives
#   40     500.0 ms  fault  drop AppendEntries all → all, 1000 times
#   41     501.8 ms  n2     AppendAccepted from n3 arrives
#   42     513.4 ms  n1     AppendEntries from n2 arrives: committed entry 1 of term 2 in term 2, applied entry 1 of
#                           term 2: no-op
#   43     515.7 ms  n3     AppendEntries from n2 arrives
#   44     519.8 ms  n1     AppendEntries from n2 arrives
#   45     526.5 ms  n2     AppendAccepted from n1 arrives
#   46     535.9 ms  n2     AppendAccepted from n1 arrives: as leader of term 2 learned that n1 has entry 1
#   47     541.5 ms  c1     Answer from n2 arrives: got k2 absent
#   48     542.4 ms  n2     AppendAccepted from n3 arrives
#   49     679.5 ms  n3     election timeout fires: stood for election in term 3, voted for n3 in term 3
#   50     688.3 ms  n1     election timeout fires: stood for election in term 3, voted for n1 in term 3
#   51     698.2 ms  n2     RequestVote from n1 arrives: became a follower in term 3, voted for n1 in term 3
#   52     698.6 ms  n1     RequestVote from n3 arrives
#   53     699.5 ms  n2     RequestVote from n3 arrives
#   54     700.0 ms  n3     RequestVote from n1 arrives
#   55     707.3 ms  n3     Vote from n1 arrives
#   56     708.6 ms  n3     Vote from n2 arrives
#   57     713.5 ms  n1     Vote from n2 arrives: became leader of term 3, appended entry 2 of term 3: no-op
#   58     726.0 ms  n1     Vote from n3 arrives
#   59     813.5 ms  n1     heartbeat fires
#   60     821.5 ms  n3     AppendEntries from n1 arrives: became a follower in term 3, appended entry 2 of term 3:
#                           no-op
#   61     835.4 ms  n2     AppendEntries from n1 arrives: appended entry 2 of term 3: no-op
#   62     839.5 ms  n1     AppendAccepted from n3 arrives: as leader of term 3 learned that n3 has entry 2, committed
#                           entry 2 of term 3 in term 3, applied entry 2 of term 3: no-op
#   63     845.2 ms  n1     AppendAccepted from n2 arrives: as leader of term 3 learned that n2 has entry 2
#   64     863.5 ms  n1     heartbeat fires
#   65     868.8 ms  n2     AppendEntries from n1 arrives: committed entry 2 of term 3 in term 3, applied entry 2 of
#                           term 3: no-op
#   66     876.7 ms  n1     AppendAccepted from n2 arrives
#   67     878.7 ms  n3     AppendEntries from n1 arrives: committed entry 2 of term 3 in term 3, applied entry 2 of
#                           term 3: no-op
#   68     907.6 ms  n1     AppendAccepted from n3 arrives
#   69     913.5 ms  n1     heartbeat fires
#   70     915.7 ms  n3     AppendEntries from n1 arrives
#   71     927.3 ms  n2     AppendEntries from n1 arrives
#   72     934.2 ms  n1     AppendAccepted from n3 arrives
#   73     941.3 ms  n1     AppendAccepted from n2 arrives
#   74     963.5 ms  n1     heartbeat fires
#   75     984.4 ms  n3     AppendEntries from n1 arrives
#   76     987.1 ms  n2     AppendEntries from n1 arrives
#   77    1009.3 ms  n1     AppendAccepted from n3 arrives
#   78    1012.5 ms  n1     AppendAccepted from n2 arrives
#   79    1013.5 ms  n1     heartbeat fires
#   80    1016.2 ms  n2     AppendEntries from n1 arrives
#   81    1026.8 ms  n3     AppendEntries from n1 arrives
#   82    1027.2 ms  n1     AppendAccepted from n2 arrives
#   83    1043.0 ms  n1     AppendAccepted from n3 arrives
#   84    1063.5 ms  n1     heartbeat fires
#   85    1072.9 ms  n2     AppendEntries from n1 arrives
#   86    1085.4 ms  n1     AppendAccepted from n2 arrives
#   87    1092.6 ms  n3     AppendEntries from n1 arrives
#   88    1113.3 ms  n1     AppendAccepted from n3 arrives
#   89    1113.5 ms  n1     heartbeat fires
#   90    1118.2 ms  n3     AppendEntries from n1 arrives
#   91    1127.8 ms  n2     AppendEntries from n1 arrives
#   92    1131.0 ms  n1     AppendAccepted from n3 arrives
#   93    1141.2 ms  n1     AppendAccepted from n2 arrives
#   94    1163.5 ms  n1     heartbeat fires
#   95    1164.5 ms  n3     AppendEntries from n1 arrives
#   96    1185.5 ms  n2     AppendEntries from n1 arrives
#   97    1186.4 ms  n1     AppendAccepted from n3 arrives
#   98    1197.5 ms  n1     AppendAccepted from n2 arrives
#   99    1213.5 ms  n1     heartbeat fires
#  100    1221.7 ms  n2     AppendEntries from n1 arrives
#  101    1227.6 ms  n1     AppendAccepted from n2 arrives
#  102    1227.7 ms  n3     AppendEntries from n1 arrives
#  103    1231.4 ms  n1     AppendAccepted from n3 arrives
#  104    1263.5 ms  n1     heartbeat fires
#  105    1270.9 ms  n2     AppendEntries from n1 arrives
#  106    1272.4 ms  n1     AppendAccepted from n2 arrives
#  107    1282.3 ms  n3     AppendEntries from n1 arrives
#  108    1288.5 ms  n1     AppendAccepted from n3 arrives
#  109    1313.5 ms  n1     heartbeat fires
#  110    1336.9 ms  n3     AppendEntries from n1 arrives
#  111    1342.7 ms  n2     AppendEntries from n1 arrives
#  112    1348.9 ms  n1     AppendAccepted from n2 arrives
#  113    1358.9 ms  n1     AppendAccepted from n3 arrives
#  114    1363.5 ms  n1     heartbeat fires
#  115    1370.8 ms  n2     AppendEntries from n1 arrives
#  116    1379.1 ms  n1     AppendAccepted from n2 arrives
#  117    1381.0 ms  n3     AppendEntries from n1 arrives
#  118    1392.3 ms  n1     AppendAccepted from n3 arrives
#  119    1413.5 ms  n1     heartbeat fires
#  120    1418.6 ms  n3     AppendEntries from n1 arrives
#  121    1420.6 ms  n2     AppendEntries from n1 arrives
#  122    1443.7 ms  n1     AppendAccepted from n3 arrives
#  123    1445.1 ms  n1     AppendAccepted from n2 arrives
#  124    1463.5 ms  n1     heartbeat fires
#  125    1476.2 ms  n3     AppendEntries from n1 arrives
#  126    1491.5 ms  n1     AppendAccepted from n3 arrives
#  127    1493.1 ms  n2     AppendEntries from n1 arrives
#  128    1500.0 ms  fault  drop AppendEntries all → all, 1000 times
#  129    1507.8 ms  n1     AppendAccepted from n2 arrives
#  130    1642.6 ms  n3     election timeout fires: stood for election in term 4, voted for n3 in term 4
#  131    1645.0 ms  n2     election timeout fires: stood for election in term 4, voted for n2 in term 4
#  132    1647.9 ms  n3     RequestVote from n2 arrives
#  133    1648.0 ms  n1     RequestVote from n3 arrives: became a follower in term 4, voted for n3 in term 4
#  134    1656.3 ms  fault  crash n1 for 1.697212ms
#  135    1657.9 ms  n3     Vote from n1 arrives: became leader of term 4, appended entry 3 of term 4: no-op
#  136    1658.0 ms  n1     starts again: started in term 4, having voted for nobody, with entries up to 2 of term 3
#  137    1660.8 ms  n2     RequestVote from n3 arrives
#  138    1667.6 ms  n2     Vote from n3 arrives
#  139    1672.6 ms  n1     RequestVote from n2 arrives: voted for n2 in term 4
#  140    1681.0 ms  n3     Vote from n2 arrives
#  141    1695.6 ms  n2     Vote from n1 arrives: became leader of term 4, appended entry 3 of term 4: no-op
# Faultline's checksum of the lines above: 98506d3c
