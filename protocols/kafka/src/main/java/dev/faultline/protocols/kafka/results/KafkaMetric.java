package dev.faultline.protocols.kafka.results;

import static dev.faultline.figures.MetricUnit.BYTES_PER_SECOND;
import static dev.faultline.figures.MetricUnit.COUNT;
import static dev.faultline.figures.MetricUnit.NANOSECONDS;
import static dev.faultline.figures.MetricUnit.PER_SECOND;

import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricAlias;
import dev.faultline.figures.MetricAlias.Listing;
import dev.faultline.figures.MetricSubject;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricUnitNames;
import dev.faultline.figures.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of a partitioned log that results list, compare and gate. */
public enum KafkaMetric {
  LOST("lost", "acknowledged records lost", COUNT),
  DUPLICATED("duplicated", "duplicates in the log", COUNT),
  REORDERED("reordered", "records out of order", COUNT),
  ABORTED_VISIBLE("abortedVisible", "aborted records visible", COUNT),
  LEADERLESS("leaderless", "longest time without a leader", NANOSECONDS),
  STALL("stall", "longest consumer stall", NANOSECONDS),
  LAG("lag", "peak lag", COUNT),
  REPROCESSED("reprocessed", "records processed again", COUNT),
  SKIPPED("skipped", "records skipped", COUNT),
  REBALANCES("rebalances", "rebalances", COUNT),
  PAUSED("paused", "most partitions paused by a rebalance", COUNT),
  UNASSIGNED("unassigned", "total unassigned partition time", NANOSECONDS),
  EVICTIONS("evictions", "evictions for a late poll", COUNT),
  PRODUCED("produced", "records produced", PER_SECOND),
  PRODUCED_BYTES("producedBytes", "bytes produced", BYTES_PER_SECOND),
  CONSUMED("consumed", "records consumed", PER_SECOND),
  CONSUMED_BYTES("consumedBytes", "bytes consumed", BYTES_PER_SECOND),
  END_TO_END_P50("endToEndP50", "end-to-end p50", NANOSECONDS),
  END_TO_END_P99("endToEndP99", "end-to-end p99", NANOSECONDS),
  END_TO_END_MAX("endToEndMax", "end-to-end max", NANOSECONDS);

  private static final String TOPIC = "topic";
  private static final String GROUP = "group";

  /** Every run of a campaign reads them. */
  private static final Map<KafkaMetric, Metric> OF_SYSTEM =
      Stream.of(values())
          .collect(Collectors.toUnmodifiableMap(each -> each, KafkaMetric::ofSystem));

  /**
   * The word for sends that did not succeed; beside the lost records, "lost" would be ambiguous.
   */
  public static final String LOST_OPERATIONS = "unserved";

  private final String key;
  private final String description;

  @SuppressWarnings("ImmutableEnumChecker") // A unit is immutable.
  private final MetricUnit unit;

  KafkaMetric(String key, String description, MetricUnit unit) {
    this.key = key;
    this.description = description;
    this.unit = unit;
  }

  /** Returns all metrics of a system: those of the whole, and of each topic and group. */
  public static List<Metric> metrics(List<String> topics, List<String> groups) {
    List<Metric> all = new ArrayList<>();
    for (KafkaMetric figure : values()) {
      all.add(figure.metric());
      (figure.isOfGroups() ? groups : topics).forEach(name -> all.add(figure.metric(name)));
    }
    all.addAll(KafkaCapacityMetrics.metrics(groups));
    return all;
  }

  /** Returns the metric of the whole system, which comparisons and sweeps list. */
  public Metric metric() {
    return Objects.requireNonNull(OF_SYSTEM.get(this));
  }

  private Metric ofSystem() {
    String suffix = isRate() ? "_per_s" : MetricUnitNames.of(unit).columnSuffix();
    String column = "log_" + name().toLowerCase(Locale.ROOT) + suffix;
    return named(
        MetricAlias.of(KafkaThresholdAlias.KEY)
            .inColumn(column)
            .withLowerBoundsIn("log_lower_bounds")
            .listed(listing(), table()));
  }

  /** Returns the metric of one topic or group. */
  Metric metric(String subject) {
    return named(MetricAlias.of(KafkaThresholdAlias.KEY))
        .about(MetricSubject.of(subjectKind(), subject));
  }

  private Metric named(MetricAlias alias) {
    return new Metric(key, description, unit).aliased(alias);
  }

  /** Returns the problem that the first line of a summary shows for a count of damaged records. */
  public Optional<Problem> problemIfAny(long count) {
    return switch (this) {
      case LOST -> metric().problemIfAny(count, "acknowledged record", "lost");
      case SKIPPED -> metric().problemIfAny(count, "record", "skipped by consumers");
      case ABORTED_VISIBLE ->
          metric().problemIfAny(count, "aborted record", "visible as committed");
      case DUPLICATED ->
          metric()
              .problemIfAny(count, "duplicate", "written")
              .map(problem -> problem.withEquivalentChecks("executedTwice"));
      case REORDERED -> metric().problemIfAny(count, "record", "written out of order");
      default -> Optional.empty();
    };
  }

  /** Returns whether the values are nanoseconds. */
  boolean isDuration() {
    return unit == NANOSECONDS;
  }

  boolean isRate() {
    return unit == PER_SECOND || unit == BYTES_PER_SECOND;
  }

  /** Returns whether this is a figure of consumer groups rather than of topics. */
  boolean isOfGroups() {
    return switch (this) {
      case LOST, DUPLICATED, REORDERED, ABORTED_VISIBLE, LEADERLESS, PRODUCED, PRODUCED_BYTES ->
          false;
      case STALL,
          LAG,
          REPROCESSED,
          SKIPPED,
          REBALANCES,
          PAUSED,
          UNASSIGNED,
          EVICTIONS,
          CONSUMED,
          CONSUMED_BYTES,
          END_TO_END_P50,
          END_TO_END_P99,
          END_TO_END_MAX ->
          true;
    };
  }

  String subjectKind() {
    return isOfGroups() ? GROUP : TOPIC;
  }

  private String table() {
    return switch (this) {
      case PRODUCED, PRODUCED_BYTES, CONSUMED, CONSUMED_BYTES -> "throughput";
      case END_TO_END_P50, END_TO_END_P99, END_TO_END_MAX -> "end-to-end latency";
      default -> subjectKind() + "s";
    };
  }

  private Listing listing() {
    return switch (this) {
      case LOST,
          DUPLICATED,
          LEADERLESS,
          STALL,
          LAG,
          REPROCESSED,
          PRODUCED,
          PRODUCED_BYTES,
          CONSUMED,
          CONSUMED_BYTES,
          END_TO_END_P50,
          END_TO_END_P99,
          END_TO_END_MAX ->
          Listing.ALWAYS;

      case REORDERED, ABORTED_VISIBLE, SKIPPED, REBALANCES, PAUSED, UNASSIGNED, EVICTIONS ->
          Listing.UNLESS_ZERO;
    };
  }
}
