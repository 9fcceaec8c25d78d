package dev.faultline.protocols.clocks;

import dev.faultline.values.About;

/** The operations of the service {@code timestamps}. Each returns {@link Timestamps}. */
public sealed interface TimestampOperation {
  @About("Makes a random server stamp a local event, and returns its timestamps.")
  record Tick() implements TimestampOperation {}

  @About("Makes a random server send a message to another, and returns the timestamps of the send.")
  record Send() implements TimestampOperation {}
}
