package dev.faultline.protocols.kafka.invariants;

import dev.faultline.protocols.kafka.KafkaFact;
import dev.faultline.protocols.kafka.KafkaFact.Acknowledged;
import dev.faultline.protocols.kafka.KafkaFact.Appended;
import dev.faultline.protocols.kafka.KafkaFact.Assigned;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.Processed;
import dev.faultline.protocols.kafka.KafkaFact.Resumed;
import dev.faultline.protocols.kafka.KafkaFact.TransactionEnded;
import java.util.Locale;

/** The properties that are checked. Each is an invariant that scenarios can name. */
enum Property {
  ONE_LEADER_PER_EPOCH(
      BecameLeader.class,
      "Two leaders in one epoch write different records that followers cannot tell apart."),
  LOG_MATCHING(
      Appended.class,
      "Replicas that agree on a record but not on those before it give consumers different logs."),
  CANDIDATE_COMPLETENESS(
      Committed.class,
      "A replica that can be elected without a committed record loses it by becoming leader."),
  COMMITTED_IS_REPLICATED(
      Committed.class,
      "A record on fewer replicas or disks than the settings demand survives fewer failures than promised."),
  ACKNOWLEDGED_IS_COMMITTED(
      Acknowledged.class,
      "With acks=all, a record that is acknowledged before it is committed can be lost in a failover."),
  NO_DUPLICATES(
      Acknowledged.class,
      "An idempotent producer must not write a record twice, however often it retries."),
  PARTITION_ORDER(
      Acknowledged.class,
      "Consumers rely on seeing the records of a producer in the order in which it sent them."),
  ATOMIC_TRANSACTIONS(
      TransactionEnded.class,
      "Consumers must see all records of a transaction that committed, and none of any other."),
  NO_HANGING_TRANSACTION(
      TransactionEnded.class,
      "A write that no marker will ever end blocks read_committed consumers for good."),
  READS_ARE_COMMITTED(
      Processed.class,
      "A consumer must not act on a record that can still be truncated or, with read_committed, aborted."),
  ONE_OWNER_PER_GENERATION(
      Assigned.class, "Two members that own one partition both process its records."),
  AT_LEAST_ONCE(
      Processed.class,
      "A group that moves past a record without processing it never returns to it."),
  RESUMES_AT_COMMITTED_OFFSET(
      Resumed.class,
      "A consumer that starts anywhere but at the committed offset repeats or skips records."),
  CATCHES_UP(
      Committed.class,
      "Once faults have ended, every replica must be in sync again and every group whose polls fit its timeouts must reach the end of the log.");

  /** The fact without which a run has not tested the property. */
  final Class<? extends KafkaFact> subject;

  final String reason;

  Property(Class<? extends KafkaFact> subject, String reason) {
    this.subject = subject;
    this.reason = reason;
  }

  String checkName() {
    return "kafka/" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
