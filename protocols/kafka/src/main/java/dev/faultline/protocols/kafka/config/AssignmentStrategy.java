package dev.faultline.protocols.kafka.config;

/** How partitions are divided among the members of a group. */
public enum AssignmentStrategy {
  RANGE,
  ROUND_ROBIN,
  STICKY
}
