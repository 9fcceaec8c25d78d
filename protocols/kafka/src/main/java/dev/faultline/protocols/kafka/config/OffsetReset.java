package dev.faultline.protocols.kafka.config;

/** Where a consumer continues when its offset is out of range. */
public enum OffsetReset {
  EARLIEST,
  LATEST
}
