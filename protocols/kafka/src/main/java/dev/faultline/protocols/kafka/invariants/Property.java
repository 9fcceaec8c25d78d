package dev.faultline.protocols.kafka.invariants;

import java.util.Locale;

/** The properties that are checked. Each is an invariant that scenarios can name. */
enum Property {
  ONE_LEADER_PER_EPOCH(
      "Two leaders in one epoch write different records that followers cannot tell apart."),
  LOG_MATCHING(
      "Replicas that agree on a record but not on those before it give consumers different logs."),
  CANDIDATE_COMPLETENESS(
      "A replica that can be elected without a committed record loses it by becoming leader."),
  COMMITTED_IS_REPLICATED(
      "A record on fewer replicas or disks than the settings demand survives fewer failures than promised."),
  ACKNOWLEDGED_IS_COMMITTED(
      "With acks=all, a record that is acknowledged before it is committed can be lost in a failover."),
  NO_DUPLICATES("An idempotent producer must not write a record twice, however often it retries."),
  PARTITION_ORDER(
      "Consumers rely on seeing the records of a producer in the order in which it sent them."),
  ATOMIC_TRANSACTIONS(
      "Consumers must see all records of a transaction that committed, and none of any other."),
  NO_HANGING_TRANSACTION(
      "A write that no marker will ever end blocks read_committed consumers for good."),
  READS_ARE_COMMITTED(
      "A consumer must not act on a record that can still be truncated or, with read_committed, aborted."),
  ONE_OWNER_PER_GENERATION("Two members that own one partition both process its records."),
  AT_LEAST_ONCE("A group that moves past a record without processing it never returns to it."),
  RESUMES_AT_COMMITTED_OFFSET(
      "A consumer that starts anywhere but at the committed offset repeats or skips records."),
  CATCHES_UP(
      "Once faults have ended, every replica must be in sync again and every group must reach the end of the log.");

  final String reason;

  Property(String reason) {
    this.reason = reason;
  }

  String checkName() {
    return "kafka/" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
