package dev.faultline.maelstrom.workload;

/** The neighbours that the workload {@code broadcast} suggests to each node. */
public enum TopologyKind {
  GRID,
  LINE,
  TOTAL,
  TREE,
  TREE2,
  TREE3,
  TREE4
}
