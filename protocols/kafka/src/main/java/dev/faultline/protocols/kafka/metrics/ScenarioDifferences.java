package dev.faultline.protocols.kafka.metrics;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.fault.Target;
import dev.faultline.protocols.kafka.config.ConsumerConfig;
import dev.faultline.protocols.kafka.config.ResolvedClusterConfig;
import dev.faultline.protocols.kafka.config.ResolvedTopicConfig;
import dev.faultline.protocols.kafka.producer.Partitioner;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.precheck.FaultTargetMatcher;
import dev.faultline.values.NumberFormats;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Names the differences from Kafka that a scenario's keys and faults depend on. */
record ScenarioDifferences(ResolvedClusterConfig plan, RunSettings run) {
  /** With so many keys for each partition, the busiest one is close to the mean. */
  private static final int ENOUGH_KEYS = 50;

  /** The load of the busiest partition, in times the mean, from which it is named. */
  private static final double NOTABLE_SKEW = 1.5;

  List<Diagnostic> ofFaults() {
    return Stream.of(
            when(
                jumps(FaultTargetMatcher.ofClients(run), atLeast(Duration.ofSeconds(1))),
                KafkaDiagnostics.PRODUCER_CLOCK.of(
                    "a jump of a producer's clock changes only its timestamps; Kafka's also measures its timeouts by that clock")),
            when(
                plan.groups().stream()
                    .anyMatch(group ->
                        jumps(
                            matcher(ResolvedClusterConfig.CONSUMERS),
                            by -> endangersMembership(by, group.consumer()))),
                KafkaDiagnostics.CONSUMER_CLOCK.of(
                    "a jump of a consumer's clock has no effect; Kafka's times its heartbeats and polls by that clock, and can drop out of its group")),
            when(
                jumps(
                    matcher(
                        plan.isCombined()
                            ? ResolvedClusterConfig.BROKERS
                            : ResolvedClusterConfig.CONTROLLERS),
                    atLeast(plan.config().broker().controllerQuorumFetchTimeout())),
                KafkaDiagnostics.CONTROLLER_CLOCK.of(
                    "a jump of a controller's clock does not affect the quorum; in Kafka it can start or delay an election")),
            when(
                PlannedFaults.of(run)
                    .effects()
                    .anyMatch(effect ->
                        effect instanceof Effect.CorruptDisk corrupt
                            && matcher(ResolvedClusterConfig.BROKERS).mayBeHitBy(corrupt.target())),
                KafkaDiagnostics.DAMAGED_RECORDS.of(
                    "a broker drops damaged records at its next start, and serves none; Kafka checks only unflushed segments, so readers can stop at such a record")))
        .flatMap(Optional::stream)
        .toList();
  }

  private FaultTargetMatcher matcher(Tier tier) {
    return FaultTargetMatcher.of(run, tier);
  }

  private static Predicate<Duration> atLeast(Duration least) {
    return by -> by.abs().compareTo(least) >= 0;
  }

  /** A jump back delays the next heartbeat; one forward can only make a poll look late. */
  private static boolean endangersMembership(Duration jump, ConsumerConfig consumer) {
    Duration limit = jump.isNegative() ? consumer.sessionTimeout() : consumer.maxPollInterval();
    return atLeast(limit.dividedBy(2)).test(jump);
  }

  private boolean jumps(FaultTargetMatcher nodes, Predicate<Duration> matters) {
    return PlannedFaults.of(run)
        .effects()
        .anyMatch(effect ->
            effect instanceof Effect.ClockJump(Target target, Duration by)
                && matters.test(by)
                && !(target instanceof Target.Leader || target instanceof Target.Follower)
                && nodes.mayBeHitBy(target));
  }

  /** One key, or another distribution, is skew on purpose. */
  Optional<Diagnostic> unevenKeys() {
    return run.workload()
        .filter(any -> run.operations().isEmpty() || run.replayed())
        .map(WorkloadSettings::keys)
        .filter(
            keys -> keys.count() > 1 && keys.distribution() == WorkloadSettings.Popularity.UNIFORM)
        .flatMap(keys ->
            plan.inputs().stream()
                .flatMap(topic -> skew(keys.count(), topic).stream())
                .findFirst());
  }

  private static Optional<Diagnostic> skew(int keys, ResolvedTopicConfig topic) {
    if (keys >= ENOUGH_KEYS * topic.partitions()) {
      return Optional.empty();
    }
    int[] counts = new int[topic.partitions()];
    for (int key = 1; key <= keys; key++) {
      counts[Partitioner.partition("k" + key, counts.length)]++;
    }
    double skew = (double) IntStream.of(counts).max().orElseThrow() * counts.length / keys;
    long empty = IntStream.of(counts).filter(count -> count == 0).count();
    return when(
        skew >= NOTABLE_SKEW,
        KafkaDiagnostics.UNEVEN_KEYS
            .of(
                "the "
                    + keys
                    + " keys give one partition of "
                    + topic.name()
                    + " "
                    + NumberFormats.plain(Math.round(10 * skew) / 10.0)
                    + " times its share"
                    + (empty == 0 ? "" : ", and " + empty + " no record"))
            .withRemedy("raise workload.keys.count if your records have more keys, or none"));
  }

  private static Optional<Diagnostic> when(boolean applies, Diagnostic diagnostic) {
    return applies ? Optional.of(diagnostic) : Optional.empty();
  }
}
