package dev.faultline.protocols.kafka.config;

/** How partitions move between the members of a group. */
public enum RebalanceProtocol {
  /** Every member gives up all its partitions. */
  EAGER,
  /** Members give up only the partitions that move, in two rounds (KIP-429). */
  COOPERATIVE,
  /** The broker moves each partition once it is released (KIP-848). */
  CONSUMER
}
