system: { protocol: toy }
schedule:
  - { sync: n1, choices: [8] }
