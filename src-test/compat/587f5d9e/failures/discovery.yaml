# discovery/endpoints-expire is broken: c1 served i1 later than the time to live of 1s after it left the registry
# Run it: ./faultline replay min/discovery.yaml
# Make it smaller: ./faultline shrink min/discovery.yaml
name: discovery-flaw-d20-cached-for-ever-minimal
seed: 642
duration: 3.54948753s
system: { protocol: discovery, nodes: { servers: 1, instances: 2 }, flaw: D20 }
operations:
  - { at: 48.48753ms, client: c1, resolve: {} }
  - { at: 3.54848753s, client: c1, resolve: {} }
faults:
  - { at: 602.106489ms, crash: { target: i1 } }
checks: [discovery/endpoints-expire]
found:
  check: discovery/endpoints-expire
  version: 0.1.0+587f5d9
  witness:
    - n1 became leader of term 1
    - n1 deleted /recipes/instances/n0000000005 (i1)
    - "c1 served the endpoints [i1, i2]"

# What has to happen, in 115 steps, and perhaps not all of them; the search was cut short:
#    1       0.5 ms  i1     has on its disk what it wrote before: passed its health check
#    2       0.5 ms  i2     has on its disk what it wrote before: passed its health check
#    3       1.5 ms  n1     ClientRequest from i1 arrives
#    4       1.5 ms  n1     ClientRequest from i2 arrives
#    5       2.5 ms  i1     NotLeader from n1 arrives
#    6       2.5 ms  i2     NotLeader from n1 arrives
#    7      48.5 ms  c1     asks: resolve 
#    8      49.5 ms  n1     ClientRequest from c1 arrives
#    9      50.5 ms  c1     NotLeader from n1 arrives
#   10     102.5 ms  i1     retry fires
#   11     102.5 ms  i2     retry fires
#   12     103.5 ms  n1     ClientRequest from i1 arrives
#   13     103.5 ms  n1     ClientRequest from i2 arrives
#   14     104.5 ms  i1     NotLeader from n1 arrives
#   15     104.5 ms  i2     NotLeader from n1 arrives
#   16     150.5 ms  c1     retry fires
#   17     151.5 ms  n1     ClientRequest from c1 arrives
#   18     152.5 ms  c1     NotLeader from n1 arrives
#   19     204.5 ms  i1     retry fires
#   20     204.5 ms  i2     retry fires
#   21     205.5 ms  n1     ClientRequest from i1 arrives
#   22     205.5 ms  n1     ClientRequest from i2 arrives
#   23     206.5 ms  i1     NotLeader from n1 arrives
#   24     206.5 ms  i2     NotLeader from n1 arrives
#   25     252.5 ms  c1     retry fires
#   26     253.5 ms  n1     ClientRequest from c1 arrives
#   27     254.5 ms  c1     NotLeader from n1 arrives
#   28     305.1 ms  n1     log/election timeout fires: asked for pre-votes in term 0, stood for election in term 1,
#                           voted for n1 in term 1, became leader of term 1, appended entry 1 of term 1: no-op, appended
#                           entry 2 of term 1: TakeOffice[claim=5319072077779078887]
#   29     306.1 ms  n1     has on its disk what it wrote before: committed entry 1 of term 1 in term 1, applied entry 1
#                           of term 1: no-op
#   30     306.5 ms  i1     retry fires
#   31     306.6 ms  n1     has on its disk what it wrote before: committed entry 2 of term 1 in term 1, applied entry 2
#                           of term 1: TakeOffice[claim=5319072077779078887], live sessions (value 0)
#   32     307.5 ms  n1     ClientRequest from i1 arrives: appended entry 3 of term 1: Open[client=i1], committed entry
#                           3 of term 1 in term 1, applied entry 3 of term 1: Open[client=i1], opened session 1 for i1,
#                           live sessions (value 1), acknowledged command 1 of i1, entry 3
#   33     309.0 ms  i1     Answer from n1 arrives
#   34     309.0 ms  i1     heartbeat fires
#   35     310.0 ms  n1     ClientRequest from i1 arrives: appended entry 4 of term 1: Call[session=1, delivered=0,
#                           request=Create[path=/recipes/instances/n, data=i1, ephemeral=true, sequential=true]]
#   36     310.0 ms  n1     ClientRequest from i1 arrives: as leader of term 1 began to answer reads, alone
#   37     310.5 ms  n1     has on its disk what it wrote before: committed entry 4 of term 1 in term 1, applied entry 4
#                           of term 1: Call[session=1, delivered=0, request=Create[path=/recipes/instances/n, data=i1,
#                           ephemeral=true, sequential=true]], created /recipes, created /recipes/instances, created
#                           /recipes/instances/n0000000004 (i1), acknowledged command 2 of i1, entry 4
#   38     311.0 ms  i1     Answer from n1 arrives
#   39     311.5 ms  i1     Answer from n1 arrives
#   40     354.5 ms  c1     retry fires
#   41     355.5 ms  n1     ClientRequest from c1 arrives: appended entry 5 of term 1: Open[client=c1], committed entry
#                           5 of term 1 in term 1, applied entry 5 of term 1: Open[client=c1], opened session 5 for c1,
#                           live sessions (value 2), acknowledged command 1 of c1, entry 5
#   42     357.0 ms  c1     Answer from n1 arrives
#   43     357.0 ms  c1     heartbeat fires
#   44     358.0 ms  n1     ClientRequest from c1 arrives
#   45     358.0 ms  n1     ClientRequest from c1 arrives
#   46     359.0 ms  c1     Answer from n1 arrives: known endpoints (value 1), served the endpoints [i1], Resolve[]
#   47     359.0 ms  c1     Answer from n1 arrives: Resolve[]
#   48     456.5 ms  i2     retry fires
#   49     457.5 ms  n1     ClientRequest from i2 arrives: appended entry 6 of term 1: Open[client=i2], committed entry
#                           6 of term 1 in term 1, applied entry 6 of term 1: Open[client=i2], opened session 6 for i2,
#                           live sessions (value 3), acknowledged command 1 of i2, entry 6
#   50     602.1 ms  fault  crash i1 for 2.947381041s
#   51     607.0 ms  c1     heartbeat fires
#   52     608.0 ms  n1     ClientRequest from c1 arrives
#   53     609.0 ms  c1     Answer from n1 arrives
#   54     857.0 ms  c1     heartbeat fires
#   55     858.0 ms  n1     ClientRequest from c1 arrives
#   56     859.0 ms  c1     Answer from n1 arrives
#   57    1107.0 ms  c1     heartbeat fires
#   58    1108.0 ms  n1     ClientRequest from c1 arrives
#   59    1109.0 ms  c1     Answer from n1 arrives
#   60    1310.0 ms  n1     lease fires: appended entry 7 of term 1: Expire[office=1, session=1], committed entry 7 of
#                           term 1 in term 1, applied entry 7 of term 1: Expire[office=1, session=1], deleted
#                           /recipes/instances/n0000000004 (i1), ended session 1 of i1, live sessions (value 2)
#   61    1357.0 ms  c1     heartbeat fires
#   62    1358.0 ms  n1     ClientRequest from c1 arrives
#   63    1359.0 ms  c1     Answer from n1 arrives
#   64    1456.5 ms  i2     retry fires
#   65    1457.5 ms  n1     ClientRequest from i2 arrives: acknowledged command 1 of i2, entry 6
#   66    1458.0 ms  n1     lease fires: appended entry 8 of term 1: Expire[office=1, session=6], committed entry 8 of
#                           term 1 in term 1, applied entry 8 of term 1: Expire[office=1, session=6], ended session 6 of
#                           i2, live sessions (value 1)
#   67    1607.0 ms  c1     heartbeat fires
#   68    1608.0 ms  n1     ClientRequest from c1 arrives
#   69    1609.0 ms  c1     Answer from n1 arrives
#   70    1857.0 ms  c1     heartbeat fires
#   71    1858.0 ms  n1     ClientRequest from c1 arrives
#   72    1859.0 ms  c1     Answer from n1 arrives
#   73    2107.0 ms  c1     heartbeat fires
#   74    2108.0 ms  n1     ClientRequest from c1 arrives
#   75    2109.0 ms  c1     Answer from n1 arrives
#   76    2256.5 ms  i2     retry fires
#   77    2257.5 ms  n1     ClientRequest from i2 arrives: acknowledged command 1 of i2, entry 6
#   78    2258.5 ms  i2     Answer from n1 arrives
#   79    2258.5 ms  i2     heartbeat fires
#   80    2259.5 ms  n1     ClientRequest from i2 arrives: appended entry 9 of term 1: Call[session=6, delivered=0,
#                           request=Create[path=/recipes/instances/n, data=i2, ephemeral=true, sequential=true]]
#   81    2259.5 ms  n1     ClientRequest from i2 arrives
#   82    2260.0 ms  n1     has on its disk what it wrote before: committed entry 9 of term 1 in term 1, applied entry 9
#                           of term 1: Call[session=6, delivered=0, request=Create[path=/recipes/instances/n, data=i2,
#                           ephemeral=true, sequential=true]], acknowledged command 2 of i2, entry 9
#   83    2260.5 ms  i2     Answer from n1 arrives
#   84    2261.0 ms  i2     Answer from n1 arrives: learnt that session 6 has ended
#   85    2262.0 ms  n1     ClientRequest from i2 arrives: appended entry 10 of term 1: Open[client=i2], committed entry
#                           10 of term 1 in term 1, applied entry 10 of term 1: Open[client=i2], opened session 10 for
#                           i2, live sessions (value 2), acknowledged command 3 of i2, entry 10
#   86    2263.5 ms  i2     Answer from n1 arrives
#   87    2264.5 ms  n1     ClientRequest from i2 arrives: appended entry 11 of term 1: Call[session=10, delivered=0,
#                           request=Create[path=/recipes/instances/n, data=i2, ephemeral=true, sequential=true]],
#                           committed entry 11 of term 1 in term 1, applied entry 11 of term 1: Call[session=10,
#                           delivered=0, request=Create[path=/recipes/instances/n, data=i2, ephemeral=true,
#                           sequential=true]], created /recipes/instances/n0000000011 (i2), acknowledged command 4 of
#                           i2, entry 11
#   88    2266.0 ms  i2     Answer from n1 arrives
#   89    2357.0 ms  c1     heartbeat fires
#   90    2358.0 ms  n1     ClientRequest from c1 arrives
#   91    2359.0 ms  c1     Answer from n1 arrives
#   92    2511.0 ms  i2     heartbeat fires
#   93    2512.0 ms  n1     ClientRequest from i2 arrives
#   94    2513.0 ms  i2     Answer from n1 arrives
#   95    2607.0 ms  c1     heartbeat fires
#   96    2608.0 ms  n1     ClientRequest from c1 arrives
#   97    2609.0 ms  c1     Answer from n1 arrives
#   98    2761.0 ms  i2     heartbeat fires
#   99    2762.0 ms  n1     ClientRequest from i2 arrives
#  100    2763.0 ms  i2     Answer from n1 arrives
#  101    2857.0 ms  c1     heartbeat fires
#  102    2858.0 ms  n1     ClientRequest from c1 arrives
#  103    2859.0 ms  c1     Answer from n1 arrives
#  104    3011.0 ms  i2     heartbeat fires
#  105    3012.0 ms  n1     ClientRequest from i2 arrives
#  106    3013.0 ms  i2     Answer from n1 arrives
#  107    3107.0 ms  c1     heartbeat fires
#  108    3108.0 ms  n1     ClientRequest from c1 arrives
#  109    3109.0 ms  c1     Answer from n1 arrives
#  110    3261.0 ms  i2     heartbeat fires
#  111    3262.0 ms  n1     ClientRequest from i2 arrives
#  112    3263.0 ms  i2     Answer from n1 arrives
#  113    3357.0 ms  c1     heartbeat fires
#  114    3358.0 ms  n1     ClientRequest from c1 arrives
#  115    3359.0 ms  c1     Answer from n1 arrives
