package dev.faultline.protocols.kafka.invariants;

import dev.faultline.protocols.kafka.Setup;
import dev.faultline.protocols.kafka.config.ClusterPlan;
import dev.faultline.protocols.kafka.config.GroupPlan;
import dev.faultline.protocols.kafka.config.TopicPlan;
import dev.faultline.protocols.kafka.history.RecordOrder;
import java.util.Optional;

/** Says why a run that did not violate a property has checked only a part of it. */
record Waivers(Setup setup, ClusterChecker cluster, boolean sawQuiescence) {

  Optional<String> of(Property property) {
    return cluster
        .partitionsWithLoss()
        .filter(partition -> isWaivedByLossIn(setup.layout().topic(partition), property))
        .findFirst()
        .map(partition -> partition + " lost committed records")
        .or(() -> withoutLoss(property));
  }

  private Optional<String> withoutLoss(Property property) {
    return switch (property) {
      case NO_DUPLICATES ->
          when(
              cluster.hasExcused(RecordOrder.Arrival.DUPLICATE),
              "the settings allowed a duplicate");
      case PARTITION_ORDER ->
          when(
              cluster.hasExcused(RecordOrder.Arrival.REORDERED),
              "the settings allowed a reordering");
      case NO_HANGING_TRANSACTION ->
          endedEarly()
              .or(() ->
                  when(
                      !cluster.mustEndTransactions(),
                      "a coordinator changed in transaction version 1"));
      case AT_LEAST_ONCE, CATCHES_UP ->
          slowPolls()
              .or(this::endedEarly)
              .or(() -> when(cluster.hasOpenTransaction(), "a transaction never ended"))
              .or(() ->
                  when(
                      cluster.hasUncheckedOutputs(),
                      "the settings do not promise a group's outputs"));
      default -> Optional.empty();
    };
  }

  private Optional<String> slowPolls() {
    return when(
        setup.plan().groups().stream()
            .anyMatch(group -> !group.async() && !ConfiguredGuarantees.finishesPollsInTime(group)),
        "a full poll may outlast a timeout");
  }

  private Optional<String> endedEarly() {
    return when(!sawQuiescence, "the run ended before quiescence");
  }

  private static Optional<String> when(boolean applies, String reason) {
    return applies ? Optional.of(reason) : Optional.empty();
  }

  /** Returns whether a loss in this topic exempts some records or members from the property. */
  private boolean isWaivedByLossIn(TopicPlan topic, Property property) {
    boolean storesOffsets = topic.name().equals(ClusterPlan.OFFSETS_TOPIC);
    boolean hasPipeline = setup.plan().groups().stream().anyMatch(GroupPlan::exactlyOnce);
    return switch (property) {
      case ONE_LEADER_PER_EPOCH, LOG_MATCHING, CANDIDATE_COMPLETENESS, COMMITTED_IS_REPLICATED ->
          false;
      case ACKNOWLEDGED_IS_COMMITTED, READS_ARE_COMMITTED -> !topic.isInternal();
      case NO_DUPLICATES, PARTITION_ORDER, CATCHES_UP -> !topic.isInternal() || hasPipeline;
      case ONE_OWNER_PER_GENERATION, RESUMES_AT_COMMITTED_OFFSET -> storesOffsets;
      case AT_LEAST_ONCE -> !topic.isInternal() || storesOffsets || hasPipeline;
      case ATOMIC_TRANSACTIONS, NO_HANGING_TRANSACTION -> true;
    };
  }
}
