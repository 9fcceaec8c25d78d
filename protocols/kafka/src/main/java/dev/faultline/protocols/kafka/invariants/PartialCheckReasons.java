package dev.faultline.protocols.kafka.invariants;

import dev.faultline.protocols.kafka.KafkaClusterSetup;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedConsumerGroup;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.history.RecordOrderClassifier;
import java.util.Optional;
import java.util.function.Predicate;

/** Says why a run that did not violate a property has checked only a part of it. */
record PartialCheckReasons(
    KafkaClusterSetup setup, KafkaInvariantChecker cluster, boolean sawQuiescence) {

  Optional<String> ofRecords() {
    return lossIn(topic -> !topic.isInternal());
  }

  Optional<String> ofDuplicates() {
    return lossIn(this::affectsOutput)
        .or(() ->
            when(
                cluster.hasExcused(RecordOrderClassifier.Arrival.DUPLICATE),
                "a record was duplicated in a way that the settings allow"));
  }

  Optional<String> ofOrder() {
    return lossIn(this::affectsOutput)
        .or(() ->
            when(
                cluster.hasExcused(RecordOrderClassifier.Arrival.REORDERED),
                "records were reordered in a way that the settings allow"));
  }

  Optional<String> ofAtomicity() {
    return lossIn(topic -> true);
  }

  Optional<String> ofTransactionEnds() {
    return lossIn(topic -> true)
        .or(this::endedEarly)
        .or(() ->
            when(
                !cluster.mustEndTransactions(),
                "a transaction coordinator changed, which can leave a transaction hanging with transaction.version=1"));
  }

  Optional<String> ofGroupState() {
    return lossIn(PartialCheckReasons::storesOffsets);
  }

  Optional<String> ofProcessing() {
    return lossIn(topic -> affectsOutput(topic) || storesOffsets(topic)).or(this::mayNotFinish);
  }

  Optional<String> ofCatchingUp() {
    return lossIn(this::affectsOutput).or(this::mayNotFinish);
  }

  /** Names a partition of these topics whose loss exempts some records or members. */
  private Optional<String> lossIn(Predicate<ResolvedTopicConfig> topics) {
    return cluster
        .partitionsWithLoss()
        .filter(partition -> topics.test(setup.layout().topic(partition)))
        .findFirst()
        .map(partition -> partition + " lost committed records");
  }

  /** The output of an exactly-once pipeline also depends on the internal topics. */
  private boolean affectsOutput(ResolvedTopicConfig topic) {
    return !topic.isInternal()
        || setup.plan().groups().stream().anyMatch(ResolvedConsumerGroup::exactlyOnce);
  }

  private static boolean storesOffsets(ResolvedTopicConfig topic) {
    return topic.name().equals(ResolvedClusterConfig.OFFSETS_TOPIC);
  }

  private Optional<String> mayNotFinish() {
    return slowPolls()
        .or(this::endedEarly)
        .or(() -> when(cluster.hasOpenTransaction(), "a transaction never ended"))
        .or(() ->
            when(
                cluster.hasUncheckedOutputs(),
                "the output records of a consumer group are not guaranteed, so they were not checked"));
  }

  private Optional<String> slowPolls() {
    return when(
        !setup.plan().groups().stream().allMatch(ConfiguredGuarantees::makesProgress),
        "processing max.poll.records records may exceed a timeout, so consumers need not make progress");
  }

  private Optional<String> endedEarly() {
    return when(!sawQuiescence, "the run ended before quiescence");
  }

  private static Optional<String> when(boolean applies, String reason) {
    return applies ? Optional.of(reason) : Optional.empty();
  }
}
