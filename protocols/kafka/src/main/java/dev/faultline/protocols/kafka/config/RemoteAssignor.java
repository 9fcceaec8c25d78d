package dev.faultline.protocols.kafka.config;

/** The values of {@code group.remote.assignor}. */
public enum RemoteAssignor {
  UNIFORM,
  RANGE
}
