system:
  protocol: toy
 seed: 1
