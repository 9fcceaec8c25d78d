# controller/deposed-refused is broken: w1 obeyed the controller of epoch 9 after that of epoch 10
# Run it: ./faultline replay min/controller.yaml
# Make it smaller: ./faultline shrink min/controller.yaml
name: controller-flaw-f20-no-epochs-minimal
seed: 521
duration: 1.5705s
system: { protocol: controller, nodes: { servers: 1, controllers: 2, workers: 1 }, flaw: F20 }
operations:
  - { at: 159.639711ms, client: c1, deploy: { release: v1 } }
faults:
  - { at: 301.880911ms, for: 1.25s, partition: [[m1], [w1]] }
  - { at: 448.365708ms, for: 2s, partition: [[m1], [n1]] }
checks: [controller/deposed-refused]
found:
  check: controller/deposed-refused
  version: 0.1.0+587f5d9
  witness: [n1 became leader of term 1, w1 ran v1 by order of epoch 10, w1 ran v1 by order of epoch 9]

# What has to happen, in 102 steps, and perhaps not all of them; the search was cut short:
#    1       1.0 ms  n1     ClientRequest from m1 arrives
#    2       1.0 ms  n1     ClientRequest from m2 arrives
#    3       2.0 ms  m1     NotLeader from n1 arrives
#    4       2.0 ms  m2     NotLeader from n1 arrives
#    5     102.0 ms  m1     retry fires
#    6     102.0 ms  m2     retry fires
#    7     103.0 ms  n1     ClientRequest from m1 arrives
#    8     103.0 ms  n1     ClientRequest from m2 arrives
#    9     104.0 ms  m1     NotLeader from n1 arrives
#   10     104.0 ms  m2     NotLeader from n1 arrives
#   11     159.6 ms  c1     asks: deploy v1
#   12     160.6 ms  n1     ClientRequest from c1 arrives
#   13     161.6 ms  c1     NotLeader from n1 arrives
#   14     204.0 ms  m1     retry fires
#   15     204.0 ms  m2     retry fires
#   16     205.0 ms  n1     ClientRequest from m1 arrives
#   17     205.0 ms  n1     ClientRequest from m2 arrives
#   18     206.0 ms  m1     NotLeader from n1 arrives
#   19     206.0 ms  m2     NotLeader from n1 arrives
#   20     261.6 ms  c1     retry fires
#   21     262.6 ms  n1     ClientRequest from c1 arrives
#   22     263.6 ms  c1     NotLeader from n1 arrives
#   23     301.9 ms  fault  partition m1 | w1 for 1.25s
#   24     306.0 ms  m1     retry fires
#   25     306.0 ms  m2     retry fires
#   26     307.0 ms  n1     ClientRequest from m1 arrives
#   27     307.0 ms  n1     ClientRequest from m2 arrives
#   28     308.0 ms  m1     NotLeader from n1 arrives
#   29     308.0 ms  m2     NotLeader from n1 arrives
#   30     358.7 ms  n1     log/election timeout fires: asked for pre-votes in term 0, stood for election in term 1,
#                           voted for n1 in term 1, became leader of term 1, appended entry 1 of term 1: no-op, appended
#                           entry 2 of term 1: TakeOffice[claim=-1044519912349032997]
#   31     359.7 ms  n1     has on its disk what it wrote before: committed entry 1 of term 1 in term 1, applied entry 1
#                           of term 1: no-op
#   32     360.2 ms  n1     has on its disk what it wrote before: committed entry 2 of term 1 in term 1, applied entry 2
#                           of term 1: TakeOffice[claim=-1044519912349032997], live sessions (value 0)
#   33     363.6 ms  c1     retry fires
#   34     364.6 ms  n1     ClientRequest from c1 arrives: appended entry 3 of term 1: Open[client=c1], committed entry
#                           3 of term 1 in term 1, applied entry 3 of term 1: Open[client=c1], opened session 1 for c1,
#                           live sessions (value 1), acknowledged command 1 of c1, entry 3
#   35     366.1 ms  c1     Answer from n1 arrives
#   36     367.1 ms  n1     ClientRequest from c1 arrives: appended entry 4 of term 1: Call[session=1, delivered=0,
#                           request=Put[path=/fleet/wanted, data=v1, guard=Optional.empty]], committed entry 4 of term 1
#                           in term 1, applied entry 4 of term 1: Call[session=1, delivered=0,
#                           request=Put[path=/fleet/wanted, data=v1, guard=Optional.empty]], created /fleet, created
#                           /fleet/wanted, acknowledged command 2 of c1, entry 4
#   37     368.6 ms  c1     Answer from n1 arrives
#   38     369.6 ms  n1     ClientRequest from c1 arrives: appended entry 5 of term 1: Call[session=1, delivered=0,
#                           request=Look[at=/fleet/done, watching=true]], committed entry 5 of term 1 in term 1, applied
#                           entry 5 of term 1: Call[session=1, delivered=0, request=Look[at=/fleet/done,
#                           watching=true]], set a watch of session 1 on /fleet/done, acknowledged command 3 of c1,
#                           entry 5
#   39     371.1 ms  c1     Answer from n1 arrives
#   40     408.0 ms  m1     retry fires
#   41     408.0 ms  m2     retry fires
#   42     409.0 ms  n1     ClientRequest from m1 arrives: appended entry 6 of term 1: Open[client=m1]
#   43     409.0 ms  n1     ClientRequest from m2 arrives: appended entry 7 of term 1: Open[client=m2]
#   44     409.5 ms  n1     has on its disk what it wrote before: committed entry 6 of term 1 in term 1, applied entry 6
#                           of term 1: Open[client=m1], opened session 5 for m1, live sessions (value 2), acknowledged
#                           command 1 of m1, entry 6
#   45     409.6 ms  c1     heartbeat fires
#   46     410.0 ms  n1     has on its disk what it wrote before: committed entry 7 of term 1 in term 1, applied entry 7
#                           of term 1: Open[client=m2], opened session 6 for m2, live sessions (value 3), acknowledged
#                           command 1 of m2, entry 7
#   47     410.5 ms  m1     Answer from n1 arrives
#   48     410.5 ms  m1     heartbeat fires
#   49     410.6 ms  n1     ClientRequest from c1 arrives: as leader of term 1 began to answer reads, alone
#   50     411.0 ms  m2     Answer from n1 arrives
#   51     411.0 ms  m2     heartbeat fires
#   52     411.5 ms  n1     ClientRequest from m1 arrives: appended entry 8 of term 1: Call[session=5, delivered=0,
#                           request=Create[path=/recipes/controller/n, data=m1, ephemeral=true, sequential=true]]
#   53     411.5 ms  n1     ClientRequest from m1 arrives
#   54     411.6 ms  c1     Answer from n1 arrives: saw the tree as of revision 6
#   55     412.0 ms  n1     ClientRequest from m2 arrives: appended entry 9 of term 1: Call[session=6, delivered=0,
#                           request=Create[path=/recipes/controller/n, data=m2, ephemeral=true, sequential=true]]
#   56     412.0 ms  n1     ClientRequest from m2 arrives
#   57     412.0 ms  n1     has on its disk what it wrote before: committed entry 8 of term 1 in term 1, applied entry 8
#                           of term 1: Call[session=5, delivered=0, request=Create[path=/recipes/controller/n, data=m1,
#                           ephemeral=true, sequential=true]], created /recipes, created /recipes/controller, created
#                           /recipes/controller/n0000000009 (m1), acknowledged command 2 of m1, entry 8
#   58     412.5 ms  n1     has on its disk what it wrote before: committed entry 9 of term 1 in term 1, applied entry 9
#                           of term 1: Call[session=6, delivered=0, request=Create[path=/recipes/controller/n, data=m2,
#                           ephemeral=true, sequential=true]], created /recipes/controller/n0000000010 (m2),
#                           acknowledged command 2 of m2, entry 9
#   59     413.0 ms  m2     Answer from n1 arrives
#   60     413.0 ms  m1     Answer from n1 arrives
#   61     413.5 ms  m2     Answer from n1 arrives
#   62     414.0 ms  n1     ClientRequest from m1 arrives: appended entry 10 of term 1: Call[session=5, delivered=0,
#                           request=FindAhead[path=/recipes/controller/n0000000009]], committed entry 10 of term 1 in
#                           term 1, applied entry 10 of term 1: Call[session=5, delivered=0,
#                           request=FindAhead[path=/recipes/controller/n0000000009]], acknowledged command 3 of m1,
#                           entry 10
#   63     415.5 ms  m1     Answer from n1 arrives: took its turn at /recipes/controller with token 9, became controller
#                           of epoch 9, in control (value 1)
#   64     416.5 ms  n1     ClientRequest from m1 arrives: appended entry 11 of term 1: Call[session=5, delivered=0,
#                           request=Look[at=/fleet/wanted, watching=true]], committed entry 11 of term 1 in term 1,
#                           applied entry 11 of term 1: Call[session=5, delivered=0, request=Look[at=/fleet/wanted,
#                           watching=true]], set a watch of session 5 on /fleet/wanted, acknowledged command 4 of m1,
#                           entry 11
#   65     418.0 ms  m1     Answer from n1 arrives
#   66     448.4 ms  fault  partition m1 | n1 for 1.122134292s
#   67     463.5 ms  m2     retry fires
#   68     464.5 ms  n1     ClientRequest from m2 arrives: appended entry 12 of term 1: Call[session=6, delivered=0,
#                           request=FindAhead[path=/recipes/controller/n0000000010]], committed entry 12 of term 1 in
#                           term 1, applied entry 12 of term 1: Call[session=6, delivered=0,
#                           request=FindAhead[path=/recipes/controller/n0000000010]], set a watch of session 6 on
#                           /recipes/controller/n0000000009, acknowledged command 3 of m2, entry 12
#   69     466.0 ms  m2     Answer from n1 arrives
#   70     659.6 ms  c1     heartbeat fires
#   71     660.6 ms  n1     ClientRequest from c1 arrives
#   72     661.0 ms  m2     heartbeat fires
#   73     661.6 ms  c1     Answer from n1 arrives: saw the tree as of revision 12
#   74     662.0 ms  n1     ClientRequest from m2 arrives
#   75     663.0 ms  m2     Answer from n1 arrives: saw the tree as of revision 12
#   76     909.6 ms  c1     heartbeat fires
#   77     910.6 ms  n1     ClientRequest from c1 arrives
#   78     911.0 ms  m2     heartbeat fires
#   79     911.6 ms  c1     Answer from n1 arrives: saw the tree as of revision 12
#   80     912.0 ms  n1     ClientRequest from m2 arrives
#   81     913.0 ms  m2     Answer from n1 arrives: saw the tree as of revision 12
#   82    1159.6 ms  c1     heartbeat fires
#   83    1160.6 ms  n1     ClientRequest from c1 arrives
#   84    1161.0 ms  m2     heartbeat fires
#   85    1161.6 ms  c1     Answer from n1 arrives: saw the tree as of revision 12
#   86    1162.0 ms  n1     ClientRequest from m2 arrives
#   87    1163.0 ms  m2     Answer from n1 arrives: saw the tree as of revision 12
#   88    1409.6 ms  c1     heartbeat fires
#   89    1410.6 ms  n1     ClientRequest from c1 arrives
#   90    1411.5 ms  n1     lease fires: appended entry 13 of term 1: Expire[office=1, session=5], committed entry 13 of
#                           term 1 in term 1, applied entry 13 of term 1: Expire[office=1, session=5], deleted
#                           /recipes/controller/n0000000009 (m1), ended session 5 of m1, live sessions (value 2)
#   91    1411.6 ms  c1     Answer from n1 arrives: saw the tree as of revision 12
#   92    1413.0 ms  m2     Notify from n1 arrives: heard of the change of /recipes/controller/n0000000009 at revision
#                           13
#   93    1414.0 ms  n1     ClientRequest from m2 arrives: appended entry 14 of term 1: Call[session=6, delivered=1,
#                           request=FindAhead[path=/recipes/controller/n0000000010]], committed entry 14 of term 1 in
#                           term 1, applied entry 14 of term 1: Call[session=6, delivered=1,
#                           request=FindAhead[path=/recipes/controller/n0000000010]], acknowledged command 4 of m2,
#                           entry 14
#   94    1415.5 ms  m2     Answer from n1 arrives: took its turn at /recipes/controller with token 10, became
#                           controller of epoch 10, in control (value 1)
#   95    1416.5 ms  n1     ClientRequest from m2 arrives: appended entry 15 of term 1: Call[session=6, delivered=1,
#                           request=Look[at=/fleet/wanted, watching=true]], committed entry 15 of term 1 in term 1,
#                           applied entry 15 of term 1: Call[session=6, delivered=1, request=Look[at=/fleet/wanted,
#                           watching=true]], set a watch of session 6 on /fleet/wanted, acknowledged command 5 of m2,
#                           entry 15
#   96    1418.0 ms  m2     Answer from n1 arrives
#   97    1419.0 ms  w1     RunRelease from m2 arrives: ran v1 by order of epoch 10
#   98    1420.5 ms  m2     OrderTaken from w1 arrives
#   99    1421.5 ms  n1     ClientRequest from m2 arrives: appended entry 16 of term 1: Call[session=6, delivered=1,
#                           request=Put[path=/fleet/done, data=0, guard=Optional[/recipes/controller/n0000000010]]],
#                           committed entry 16 of term 1 in term 1, applied entry 16 of term 1: Call[session=6,
#                           delivered=1, request=Put[path=/fleet/done, data=0,
#                           guard=Optional[/recipes/controller/n0000000010]]], created /fleet/done, acknowledged command
#                           6 of m2, entry 16
#  100    1423.0 ms  m2     Answer from n1 arrives: saw the tree as of revision 16
#  101    1568.0 ms  m1     order again fires
#  102    1569.0 ms  w1     RunRelease from m1 arrives: ran v1 by order of epoch 9
