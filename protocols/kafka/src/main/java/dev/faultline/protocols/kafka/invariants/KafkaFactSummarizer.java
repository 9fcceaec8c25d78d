package dev.faultline.protocols.kafka.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.protocols.kafka.KafkaFact.BecameLeader;
import dev.faultline.protocols.kafka.KafkaFact.Committed;
import dev.faultline.protocols.kafka.KafkaFact.LogRecovered;
import dev.faultline.protocols.kafka.KafkaFact.PartitionChanged;
import dev.faultline.protocols.kafka.KafkaFact.PollIntervalExceeded;
import dev.faultline.protocols.kafka.KafkaFact.Truncated;
import dev.faultline.protocols.kafka.log.LogPosition;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.protocols.kafka.metadata.TopicPartition;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what a fact asserts about a partition, for the explanation of a violation. */
final class KafkaFactSummarizer {
  private KafkaFactSummarizer() {}

  /** For properties of what was committed, for which two commits do not contradict each other. */
  static Optional<FactAssertion> ofCommits(Fact fact, NodeId node) {
    return fact instanceof Committed commit
        ? about(commit.partition(), "committed")
        : Optional.empty();
  }

  static Optional<FactAssertion> ofEvictions(Fact fact, NodeId node) {
    return fact instanceof PollIntervalExceeded
        ? Optional.of(new FactAssertion(node.name(), "evicted"))
        : Optional.empty();
  }

  static Optional<FactAssertion> ofReplicas(Fact fact, NodeId node) {
    return switch (fact) {
      case Committed commit -> upTo(commit.partition(), commit.end());
      case Truncated truncation -> upTo(truncation.partition(), truncation.end());
      case LogRecovered recovery -> upTo(recovery.partition(), recovery.end());
      case BecameLeader leader -> about(leader.partition(), "the log of " + node);
      case PartitionChanged change -> about(change.partition(), trustedLog(change.state()));
      default -> Optional.empty();
    };
  }

  private static String trustedLog(PartitionState state) {
    List<NodeId> trusted = state.leader().map(List::of).orElse(state.elr());
    return trusted.isEmpty()
        ? "no leader"
        : trusted.stream().map(NodeId::name).collect(Collectors.joining(" or ", "the log of ", ""));
  }

  private static Optional<FactAssertion> upTo(TopicPartition partition, LogPosition end) {
    return about(partition, "the log up to offset " + end.offset());
  }

  private static Optional<FactAssertion> about(TopicPartition partition, String value) {
    return Optional.of(new FactAssertion(partition.name(), value));
  }
}
