system: { protocol: toy }
faults: [{ at: 1ms, crash: { target: n1 } }]
schedule:
  - { sync: n1 }
