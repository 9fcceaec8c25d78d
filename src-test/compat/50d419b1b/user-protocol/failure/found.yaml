name: store
about: A register on one server, which crashes and comes back.
recorded: { version: 1.1.0+50d419b, fingerprint: eedf32c42da95711 }
semantics: 8
seed: 3
duration: 6.8s
system: { protocol: store, nodes: 1, spares: 0, config: { retry: 100ms, compactEvery: 100 } }
network:
  latency: { lognormal: { median: 890us, p99: 1.8ms } }
  loss: 2.5%
  duplicate: 0%
  corrupt: 1.6%
  fifo: true
  checksums: true
  tcp: false
disk: { sync: { exponential: { mean: 740us } }, damage: 0%, holes: false, checksums: true }
clocks: { drift: 2500ppm, offset: 490ms }
workload:
  service: register
  clients: 4
  rate: 110/s
  keys: { count: 8, distribution: uniform }
  mix: { cas: 11%, read: 44%, write: 45% }
  timeout: 150ms
operations:
  - { at: 36.454252ms, client: c1, cas: { expected: none, value: c1-1 } }
  - { at: 50.724879ms, client: c4, read: {} }
  - { at: 60.382062ms, client: c2, read: {} }
  - { at: 69.332688ms, client: c1, read: {} }
  - { at: 81.35428ms, client: c2, write: { value: c2-2 } }
  - { at: 92.61563ms, client: c1, read: {} }
  - { at: 98.158637ms, client: c3, write: { value: c3-1 } }
  - { at: 106.391837ms, client: c2, read: {} }
  - { at: 107.439744ms, client: c1, write: { value: c1-4 } }
  - { at: 109.248198ms, client: c3, read: {} }
  - { at: 125.179086ms, client: c3, write: { value: c3-3 } }
  - { at: 130.292188ms, client: c1, read: {} }
  - { at: 133.539582ms, client: c2, read: {} }
  - { at: 144.826126ms, client: c2, write: { value: c2-5 } }
  - { at: 148.17298ms, client: c4, cas: { expected: none, value: c4-2 } }
  - { at: 155.573538ms, client: c1, read: {} }
  - { at: 175.264544ms, client: c4, read: {} }
  - { at: 176.752068ms, client: c3, write: { value: c3-4 } }
  - { at: 190.734349ms, client: c1, write: { value: c1-7 } }
  - { at: 191.739769ms, client: c2, write: { value: c2-6 } }
  - { at: 199.405474ms, client: c3, write: { value: c3-5 } }
  - { at: 205.267858ms, client: c1, write: { value: c1-8 } }
  - { at: 205.707028ms, client: c1, read: {} }
  - { at: 211.456624ms, client: c3, read: {} }
  - { at: 218.31548ms, client: c3, write: { value: c3-7 } }
  - { at: 221.368396ms, client: c4, read: {} }
  - { at: 221.830532ms, client: c4, cas: { expected: none, value: c4-5 } }
  - { at: 223.623145ms, client: c3, read: {} }
  - { at: 228.721759ms, client: c1, write: { value: c1-10 } }
  - { at: 235.384742ms, client: c2, read: {} }
  - { at: 236.189601ms, client: c2, write: { value: c2-8 } }
  - { at: 237.099269ms, client: c2, read: {} }
  - { at: 261.901193ms, client: c3, read: {} }
  - { at: 274.433384ms, client: c2, read: {} }
  - { at: 275.525896ms, client: c4, write: { value: c4-6 } }
  - { at: 281.449414ms, client: c4, read: {} }
  - { at: 305.303941ms, client: c2, write: { value: c2-11 } }
  - { at: 308.82084ms, client: c1, read: {} }
  - { at: 316.495275ms, client: c2, write: { value: c2-12 } }
  - { at: 322.325675ms, client: c2, read: {} }
  - { at: 330.9246ms, client: c3, write: { value: c3-10 } }
  - { at: 334.23216ms, client: c3, write: { value: c3-11 } }
  - { at: 336.214073ms, client: c3, read: {} }
  - { at: 342.216047ms, client: c3, write: { value: c3-13 } }
  - { at: 347.021209ms, client: c2, write: { value: c2-14 } }
  - { at: 349.610777ms, client: c3, write: { value: c3-14 } }
  - { at: 357.841071ms, client: c4, write: { value: c4-8 } }
  - { at: 370.816189ms, client: c3, write: { value: c3-15 } }
  - { at: 372.883423ms, client: c4, read: {} }
  - { at: 374.239455ms, client: c1, write: { value: c1-12 } }
  - { at: 377.794093ms, client: c1, write: { value: c1-13 } }
  - { at: 380.376674ms, client: c4, read: {} }
  - { at: 382.050235ms, client: c4, read: {} }
  - { at: 408.318821ms, client: c4, write: { value: c4-12 } }
  - { at: 410.639874ms, client: c2, read: {} }
  - { at: 418.84992ms, client: c3, read: {} }
  - { at: 425.472371ms, client: c4, read: {} }
  - { at: 439.946184ms, client: c4, write: { value: c4-14 } }
  - { at: 467.320171ms, client: c1, read: {} }
  - { at: 471.008125ms, client: c4, write: { value: c4-15 } }
  - { at: 475.034301ms, client: c4, write: { value: c4-16 } }
  - { at: 491.067366ms, client: c1, write: { value: c1-15 } }
  - { at: 491.554122ms, client: c4, cas: { expected: c4-15, value: c4-17 } }
  - { at: 497.152241ms, client: c1, cas: { expected: c1-10, value: c1-16 } }
  - { at: 515.961057ms, client: c1, cas: { expected: none, value: c1-17 } }
  - { at: 520.691849ms, client: c1, read: {} }
  - { at: 525.748708ms, client: c4, cas: { expected: c4-14, value: c4-18 } }
  - { at: 541.230523ms, client: c1, cas: { expected: c1-17, value: c1-19 } }
  - { at: 543.770992ms, client: c4, write: { value: c4-19 } }
  - { at: 546.175542ms, client: c4, read: {} }
  - { at: 558.07428ms, client: c3, write: { value: c3-17 } }
  - { at: 564.720221ms, client: c3, read: {} }
  - { at: 566.726483ms, client: c3, read: {} }
  - { at: 568.218498ms, client: c4, read: {} }
  - { at: 568.460293ms, client: c2, read: {} }
  - { at: 576.073256ms, client: c1, write: { value: c1-20 } }
  - { at: 587.899868ms, client: c3, write: { value: c3-20 } }
  - { at: 590.240021ms, client: c4, write: { value: c4-22 } }
  - { at: 599.635904ms, client: c1, write: { value: c1-21 } }
  - { at: 611.10523ms, client: c1, read: {} }
  - { at: 629.346397ms, client: c2, read: {} }
  - { at: 633.499776ms, client: c2, write: { value: c2-18 } }
  - { at: 670.82095ms, client: c4, read: {} }
  - { at: 671.119427ms, client: c4, read: {} }
  - { at: 677.775216ms, client: c1, cas: { expected: c1-19, value: c1-23 } }
  - { at: 692.610316ms, client: c3, read: {} }
  - { at: 701.024788ms, client: c1, read: {} }
  - { at: 702.053376ms, client: c2, write: { value: c2-19 } }
  - { at: 712.605995ms, client: c3, cas: { expected: c3-5, value: c3-22 } }
  - { at: 714.64723ms, client: c1, read: {} }
  - { at: 723.118101ms, client: c3, cas: { expected: c3-13, value: c3-23 } }
  - { at: 732.644567ms, client: c4, cas: { expected: c4-19, value: c4-25 } }
  - { at: 733.960119ms, client: c1, write: { value: c1-26 } }
  - { at: 738.324763ms, client: c3, read: {} }
  - { at: 754.929021ms, client: c2, read: {} }
  - { at: 798.55605ms, client: c1, cas: { expected: c1-16, value: c1-27 } }
  - { at: 799.148961ms, client: c3, cas: { expected: c3-20, value: c3-25 } }
  - { at: 814.364305ms, client: c2, write: { value: c2-21 } }
  - { at: 815.264481ms, client: c1, read: {} }
  - { at: 821.036541ms, client: c1, read: {} }
  - { at: 824.281466ms, client: c3, write: { value: c3-26 } }
  - { at: 829.114721ms, client: c1, write: { value: c1-30 } }
  - { at: 838.915171ms, client: c3, write: { value: c3-27 } }
  - { at: 843.722354ms, client: c4, read: {} }
  - { at: 852.432879ms, client: c4, write: { value: c4-27 } }
  - { at: 866.510985ms, client: c1, write: { value: c1-31 } }
  - { at: 877.447859ms, client: c4, write: { value: c4-28 } }
  - { at: 879.4553ms, client: c1, read: {} }
  - { at: 880.664462ms, client: c4, write: { value: c4-29 } }
  - { at: 883.182202ms, client: c3, cas: { expected: c3-15, value: c3-28 } }
  - { at: 893.906915ms, client: c1, write: { value: c1-33 } }
  - { at: 900.763394ms, client: c4, write: { value: c4-30 } }
  - { at: 919.220066ms, client: c2, read: {} }
  - { at: 920.784328ms, client: c4, write: { value: c4-31 } }
  - { at: 937.205664ms, client: c4, read: {} }
  - { at: 961.035135ms, client: c3, read: {} }
  - { at: 962.686565ms, client: c2, write: { value: c2-23 } }
  - { at: 979.740338ms, client: c3, read: {} }
  - { at: 1.00068807s, client: c2, write: { value: c2-24 } }
  - { at: 1.009757834s, client: c2, cas: { expected: none, value: c2-25 } }
  - { at: 1.015562382s, client: c4, read: {} }
  - { at: 1.029319845s, client: c3, write: { value: c3-31 } }
  - { at: 1.033752514s, client: c2, write: { value: c2-26 } }
  - { at: 1.046649229s, client: c4, read: {} }
  - { at: 1.056866097s, client: c2, write: { value: c2-27 } }
  - { at: 1.057777806s, client: c1, write: { value: c1-34 } }
  - { at: 1.067523007s, client: c1, write: { value: c1-35 } }
  - { at: 1.069681889s, client: c3, write: { value: c3-32 } }
  - { at: 1.093128699s, client: c2, read: {} }
  - { at: 1.094956891s, client: c1, write: { value: c1-36 } }
  - { at: 1.10318552s, client: c3, write: { value: c3-33 } }
  - { at: 1.109360274s, client: c3, cas: { expected: c3-28, value: c3-34 } }
  - { at: 1.132883982s, client: c4, write: { value: c4-35 } }
  - { at: 1.157023423s, client: c2, write: { value: c2-29 } }
  - { at: 1.159224316s, client: c3, read: {} }
  - { at: 1.16510387s, client: c2, read: {} }
  - { at: 1.171146164s, client: c2, read: {} }
  - { at: 1.171235192s, client: c2, write: { value: c2-32 } }
  - { at: 1.173546731s, client: c2, read: {} }
  - { at: 1.175653502s, client: c3, cas: { expected: c3-26, value: c3-36 } }
  - { at: 1.176072137s, client: c3, read: {} }
  - { at: 1.179142789s, client: c3, write: { value: c3-38 } }
  - { at: 1.212670447s, client: c2, write: { value: c2-34 } }
  - { at: 1.223489505s, client: c2, cas: { expected: c2-34, value: c2-35 } }
  - { at: 1.232466198s, client: c1, read: {} }
  - { at: 1.235368188s, client: c1, write: { value: c1-38 } }
  - { at: 1.23579254s, client: c1, read: {} }
  - { at: 1.237082877s, client: c4, read: {} }
  - { at: 1.24370125s, client: c2, read: {} }
  - { at: 1.255022712s, client: c3, write: { value: c3-39 } }
  - { at: 1.259350843s, client: c4, read: {} }
  - { at: 1.267154508s, client: c4, write: { value: c4-38 } }
  - { at: 1.270182596s, client: c1, cas: { expected: c1-23, value: c1-40 } }
  - { at: 1.278766592s, client: c3, cas: { expected: c3-38, value: c3-40 } }
  - { at: 1.291389078s, client: c3, cas: { expected: c3-10, value: c3-41 } }
  - { at: 1.3218401s, client: c4, write: { value: c4-39 } }
  - { at: 1.325197663s, client: c2, write: { value: c2-37 } }
  - { at: 1.331960799s, client: c2, write: { value: c2-38 } }
  - { at: 1.342352793s, client: c2, read: {} }
  - { at: 1.351663833s, client: c4, read: {} }
  - { at: 1.365282108s, client: c3, write: { value: c3-42 } }
  - { at: 1.371449633s, client: c3, read: {} }
  - { at: 1.372943135s, client: c2, read: {} }
  - { at: 1.376031149s, client: c2, write: { value: c2-41 } }
  - { at: 1.395460079s, client: c1, read: {} }
  - { at: 1.408320186s, client: c4, read: {} }
  - { at: 1.408966763s, client: c2, write: { value: c2-42 } }
  - { at: 1.415767597s, client: c1, write: { value: c1-42 } }
  - { at: 1.41665598s, client: c3, read: {} }
  - { at: 1.418763327s, client: c2, read: {} }
  - { at: 1.421726987s, client: c1, write: { value: c1-43 } }
  - { at: 1.424984544s, client: c2, write: { value: c2-44 } }
  - { at: 1.428554507s, client: c1, read: {} }
  - { at: 1.434393146s, client: c1, cas: { expected: c1-33, value: c1-45 } }
  - { at: 1.439701125s, client: c1, write: { value: c1-46 } }
  - { at: 1.439722915s, client: c1, write: { value: c1-47 } }
  - { at: 1.441978514s, client: c4, write: { value: c4-42 } }
  - { at: 1.445583446s, client: c4, cas: { expected: c4-39, value: c4-43 } }
  - { at: 1.449265576s, client: c4, write: { value: c4-44 } }
  - { at: 1.449853575s, client: c3, write: { value: c3-45 } }
  - { at: 1.458084735s, client: c3, read: {} }
  - { at: 1.474572431s, client: c3, read: {} }
  - { at: 1.478217484s, client: c2, cas: { expected: c2-44, value: c2-45 } }
  - { at: 1.48068855s, client: c3, write: { value: c3-48 } }
  - { at: 1.491048777s, client: c2, read: {} }
  - { at: 1.50247783s, client: c4, write: { value: c4-45 } }
  - { at: 1.511937038s, client: c2, write: { value: c2-47 } }
  - { at: 1.521455371s, client: c4, write: { value: c4-46 } }
  - { at: 1.527490417s, client: c4, read: {} }
  - { at: 1.542590601s, client: c1, write: { value: c1-48 } }
  - { at: 1.558165868s, client: c4, write: { value: c4-48 } }
  - { at: 1.560570859s, client: c1, write: { value: c1-49 } }
  - { at: 1.564578192s, client: c2, write: { value: c2-48 } }
  - { at: 1.581472793s, client: c4, read: {} }
  - { at: 1.597629202s, client: c3, read: {} }
  - { at: 1.600610723s, client: c3, write: { value: c3-50 } }
  - { at: 1.610653456s, client: c1, write: { value: c1-50 } }
  - { at: 1.613012983s, client: c2, write: { value: c2-49 } }
  - { at: 1.616595989s, client: c3, write: { value: c3-51 } }
  - { at: 1.619554546s, client: c3, read: {} }
  - { at: 1.627306288s, client: c4, write: { value: c4-50 } }
  - { at: 1.637549833s, client: c4, read: {} }
  - { at: 1.647093355s, client: c2, cas: { expected: c2-42, value: c2-50 } }
  - { at: 1.656627073s, client: c3, write: { value: c3-53 } }
  - { at: 1.667431599s, client: c2, write: { value: c2-51 } }
  - { at: 1.688664879s, client: c1, write: { value: c1-51 } }
  - { at: 1.694153077s, client: c2, write: { value: c2-52 } }
  - { at: 1.707665752s, client: c3, write: { value: c3-54 } }
  - { at: 1.730405897s, client: c2, write: { value: c2-53 } }
faults:
  - { id: crash-targeted-1, at: 210ms, for: 140ms, crash: { target: n1 } }
  - { id: delay-targeted-41.1, at: 212.692064ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: crash-targeted-2, at: 351.8ms, for: 300ms, crash: { target: n1 } }
  - { id: delay-targeted-41.2, at: 401.512788ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.3, at: 523.792756ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.4, at: 583.458889ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.5, at: 651.878709ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: crash-targeted-3, at: 655.5ms, for: 110ms, crash: { target: n1 } }
  - { id: delay-targeted-41.6, at: 722.361828ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: partition-targeted-4, at: 769.5ms, for: 570.000001ms, partition: [[c1, c2], [n1]] }
  - { id: delay-targeted-41.7, at: 850.507636ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.8, at: 927.110392ms, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.9, at: 1.055491411s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.10, at: 1.21914703s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.11, at: 1.270196481s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.12, at: 1.330371411s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: partition-targeted-5.1, at: 1.390763072s, for: 240.000001ms, partition: [[c3, c4], [n1]] }
  - { id: delay-targeted-41.13, at: 1.409666711s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: disk-targeted-6, at: 1.4194s, for: 84ms, disk: { target: n1, sync: 450x } }
  - { id: delay-targeted-41.14, at: 1.463333058s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.15, at: 1.512341182s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: delay-targeted-41.16, at: 1.556309712s, for: 43ms, delay: { message: Reply, count: 1, by: 40ms } }
  - { id: crash-targeted-7, at: 1.7235s, for: 6.4ms, crash: { target: n1 } }
checks: [linearizable, store]
expect: pass
recovery: true
bounds: { events: 500000000, eventsPerInstant: 1000000 }
