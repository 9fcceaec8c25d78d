package dev.faultline.protocols.kafka.producer;

/** How the send of a record ended. */
public enum SendOutcome {
  ACKNOWLEDGED,
  /** The record is certainly not in the log. */
  FAILED,
  UNKNOWN
}
