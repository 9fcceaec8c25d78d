package dev.faultline.protocols.kafka.config;

import dev.faultline.values.Spelled;

/** The values of {@code isolation.level}. */
public enum IsolationLevel {
  @Spelled("read_uncommitted")
  READ_UNCOMMITTED,
  @Spelled("read_committed")
  READ_COMMITTED
}
