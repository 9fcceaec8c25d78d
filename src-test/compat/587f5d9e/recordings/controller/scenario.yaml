name: controller
about: With nothing going wrong, one of two controllers is elected and brings each release to the fleet; the other waits.
recorded: { version: 0.1.0+587f5d9, fingerprint: 42d83f9b35b73345 }
seed: 1
duration: 4s
system:
  protocol: controller
  nodes: { servers: 3, controllers: 2, workers: 3 }
  spares: 0
  config:
    log: raft
    electionTimeout: 300ms..600ms
    snapshotEvery: 100000
    lease: 1s
    heartbeat: 250ms
    clientRetry: 50ms
network: { latency: 1ms, loss: 0%, duplicate: 0%, corrupt: 0%, fifo: false, checksums: true }
disk: { sync: 500us, damage: 10%, holes: false, checksums: true }
clocks: { drift: 0%, offset: 0s }
workload:
  service: fleet
  clients: 2
  rate: 20/s
  keys: { count: 16, distribution: uniform }
  mix: { deploy: 100% }
  timeout: 1s
operations:
  - { at: 12.554645ms, client: c2, deploy: { release: c2-1 } }
  - { at: 16.961403ms, client: c1, deploy: { release: c1-1 } }
  - { at: 117.783001ms, client: c2, deploy: { release: c2-2 } }
  - { at: 203.438864ms, client: c1, deploy: { release: c1-2 } }
  - { at: 234.33889ms, client: c1, deploy: { release: c1-3 } }
  - { at: 301.520389ms, client: c2, deploy: { release: c2-3 } }
  - { at: 309.367762ms, client: c2, deploy: { release: c2-4 } }
  - { at: 353.089215ms, client: c2, deploy: { release: c2-5 } }
  - { at: 374.258607ms, client: c2, deploy: { release: c2-6 } }
  - { at: 460.029696ms, client: c1, deploy: { release: c1-4 } }
  - { at: 495.382897ms, client: c1, deploy: { release: c1-5 } }
  - { at: 527.334518ms, client: c1, deploy: { release: c1-6 } }
  - { at: 531.329681ms, client: c1, deploy: { release: c1-7 } }
  - { at: 597.597098ms, client: c2, deploy: { release: c2-7 } }
  - { at: 622.892609ms, client: c1, deploy: { release: c1-8 } }
  - { at: 653.074528ms, client: c2, deploy: { release: c2-8 } }
  - { at: 655.818903ms, client: c2, deploy: { release: c2-9 } }
  - { at: 837.159396ms, client: c1, deploy: { release: c1-9 } }
  - { at: 862.584388ms, client: c2, deploy: { release: c2-10 } }
  - { at: 888.729494ms, client: c2, deploy: { release: c2-11 } }
  - { at: 895.828043ms, client: c1, deploy: { release: c1-10 } }
  - { at: 943.803674ms, client: c1, deploy: { release: c1-11 } }
  - { at: 969.418743ms, client: c2, deploy: { release: c2-12 } }
  - { at: 983.044759ms, client: c2, deploy: { release: c2-13 } }
  - { at: 1.034452272s, client: c1, deploy: { release: c1-12 } }
  - { at: 1.060364594s, client: c2, deploy: { release: c2-14 } }
  - { at: 1.07433679s, client: c1, deploy: { release: c1-13 } }
  - { at: 1.098084849s, client: c1, deploy: { release: c1-14 } }
  - { at: 1.115757992s, client: c1, deploy: { release: c1-15 } }
  - { at: 1.279547583s, client: c1, deploy: { release: c1-16 } }
  - { at: 1.281026157s, client: c2, deploy: { release: c2-15 } }
  - { at: 1.449471258s, client: c1, deploy: { release: c1-17 } }
  - { at: 1.487578394s, client: c1, deploy: { release: c1-18 } }
  - { at: 1.492514622s, client: c2, deploy: { release: c2-16 } }
  - { at: 1.510748387s, client: c1, deploy: { release: c1-19 } }
  - { at: 1.624439294s, client: c2, deploy: { release: c2-17 } }
  - { at: 1.797335938s, client: c1, deploy: { release: c1-20 } }
  - { at: 1.866283237s, client: c1, deploy: { release: c1-21 } }
  - { at: 1.905054119s, client: c2, deploy: { release: c2-18 } }
  - { at: 1.929276177s, client: c1, deploy: { release: c1-22 } }
  - { at: 2.087262432s, client: c2, deploy: { release: c2-19 } }
  - { at: 2.111378168s, client: c1, deploy: { release: c1-23 } }
  - { at: 2.167272684s, client: c1, deploy: { release: c1-24 } }
  - { at: 2.248965624s, client: c2, deploy: { release: c2-20 } }
  - { at: 2.286105427s, client: c1, deploy: { release: c1-25 } }
  - { at: 2.30721584s, client: c1, deploy: { release: c1-26 } }
  - { at: 2.330534403s, client: c1, deploy: { release: c1-27 } }
  - { at: 2.357049605s, client: c1, deploy: { release: c1-28 } }
  - { at: 2.369088553s, client: c1, deploy: { release: c1-29 } }
  - { at: 2.476581329s, client: c1, deploy: { release: c1-30 } }
  - { at: 2.478577228s, client: c1, deploy: { release: c1-31 } }
  - { at: 2.518608846s, client: c2, deploy: { release: c2-21 } }
  - { at: 2.604234882s, client: c2, deploy: { release: c2-22 } }
  - { at: 2.718099854s, client: c2, deploy: { release: c2-23 } }
  - { at: 2.752460186s, client: c2, deploy: { release: c2-24 } }
  - { at: 2.802974288s, client: c1, deploy: { release: c1-32 } }
  - { at: 2.901771583s, client: c1, deploy: { release: c1-33 } }
  - { at: 2.902470052s, client: c1, deploy: { release: c1-34 } }
  - { at: 2.994746315s, client: c2, deploy: { release: c2-25 } }
  - { at: 3.048066816s, client: c1, deploy: { release: c1-35 } }
  - { at: 3.064752708s, client: c1, deploy: { release: c1-36 } }
  - { at: 3.130158288s, client: c2, deploy: { release: c2-26 } }
  - { at: 3.223971495s, client: c1, deploy: { release: c1-37 } }
  - { at: 3.267153898s, client: c2, deploy: { release: c2-27 } }
  - { at: 3.270885717s, client: c2, deploy: { release: c2-28 } }
  - { at: 3.511673093s, client: c2, deploy: { release: c2-29 } }
  - { at: 3.553306491s, client: c1, deploy: { release: c1-38 } }
  - { at: 3.626644854s, client: c2, deploy: { release: c2-30 } }
  - { at: 3.676047736s, client: c2, deploy: { release: c2-31 } }
  - { at: 3.774492369s, client: c1, deploy: { release: c1-39 } }
  - { at: 3.836455029s, client: c2, deploy: { release: c2-32 } }
  - { at: 3.849462823s, client: c2, deploy: { release: c2-33 } }
faults:
  - { id: crash-1s, at: 1s, for: 1s, crash: { target: n1 } }
checks: [controller]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
