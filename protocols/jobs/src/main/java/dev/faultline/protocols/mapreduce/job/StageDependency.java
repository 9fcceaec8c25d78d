package dev.faultline.protocols.mapreduce.job;

/** Where task i of a stage gets its records. */
public enum StageDependency {
  /** From block i of the input file. */
  INPUT,
  /** From task i of each parent stage. */
  NARROW,
  /** From partition i of every task of each parent stage. */
  SHUFFLE
}
