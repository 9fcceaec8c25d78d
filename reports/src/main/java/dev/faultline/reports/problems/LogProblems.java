package dev.faultline.reports.problems;

import static dev.faultline.figures.ProblemThresholds.NOTABLE_SHARE;

import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.ProblemThresholds;
import dev.faultline.figures.SuggestedLimit;
import dev.faultline.partitioned.KafkaMetric;
import dev.faultline.partitioned.LogAnalysis;
import dev.faultline.partitioned.LogFigures.GroupFigures;
import dev.faultline.partitioned.LogFigures.LagSample;
import dev.faultline.partitioned.LogFigures.TopicFigures;
import dev.faultline.values.Durations;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds damaged records, and consumer groups that do not keep up, in a partitioned log. */
record LogProblems(LogAnalysis log, GateCoverage gates) {
  /** A smaller backlog can be a few polls, unless it is half of all records. */
  private static final int NOTABLE_LAG = 100;

  private static final int MIN_LAG = 10;

  Stream<UncheckedProblem> all() {
    return Stream.of(
            unlessGated(GateCoverage.WRITES_LOST, KafkaMetric.LOST, "acknowledged record", "lost"),
            count(KafkaMetric.SKIPPED, "record", "skipped by consumers"),
            log.figures().groups().stream().flatMap(group -> progress(group).stream()),
            count(KafkaMetric.ABORTED_VISIBLE, "aborted record", "visible as committed"),
            unlessGated(
                GateCoverage.EXECUTED_TWICE, KafkaMetric.DUPLICATED, "duplicate", "written"),
            count(KafkaMetric.REORDERED, "record", "written out of order"))
        .flatMap(Function.identity());
  }

  private Stream<UncheckedProblem> unlessGated(
      String equivalent, KafkaMetric measure, String noun, String fate) {
    return gates.has(equivalent) ? Stream.empty() : count(measure, noun, fate);
  }

  /** Adds up a figure over the topics or groups that have no gate on it. */
  private Stream<UncheckedProblem> count(KafkaMetric measure, String noun, String fate) {
    Stream<String> subjects =
        measure.isOfGroups()
            ? log.figures().groups().stream().map(GroupFigures::name)
            : log.figures().topics().stream().map(TopicFigures::name);
    long total =
        subjects
            .filter(name -> !gates.has(measure, name))
            .map(name -> measure.isOfGroups() ? log.ofGroup(name) : log.ofTopic(name))
            .mapToLong(part -> part.amount(measure))
            .sum();
    if (total == 0) {
      return Stream.empty();
    }
    return Stream.of(
        new UncheckedProblem(
            "log." + measure.key(),
            NumberFormats.countWithVerb(total, noun) + " " + fate,
            Optional.empty(),
            Optional.of("{ log: { " + measure.key() + ": \"<= 0\" } }")));
  }

  private Optional<UncheckedProblem> progress(GroupFigures group) {
    return gates.has(KafkaMetric.STALL, group.name()) || gates.has(KafkaMetric.LAG, group.name())
        ? Optional.empty()
        : stalled(group).or(() -> fallsBehind(group)).or(() -> longStall(group));
  }

  private Optional<UncheckedProblem> stalled(GroupFigures group) {
    return group
        .longestStall()
        .filter(stall -> log.cutOffBy(stall).isPresent())
        .filter(stall -> ProblemThresholds.isNotable(loadEnd() - stall.from(), measuredNanos()))
        .map(stall ->
            ofGroup(
                group,
                KafkaMetric.STALL,
                loadEnd() - stall.from(),
                "stopped making progress",
                "it did not advance in "
                    + stall.partition()
                    + " during the last "
                    + Durations.words(Duration.ofNanos(loadEnd() - stall.from()))
                    + " of the load"));
  }

  /** Reports a stall that ended, but took most of the load. */
  private Optional<UncheckedProblem> longStall(GroupFigures group) {
    return group
        .longestStall()
        .filter(stall -> log.cutOffBy(stall).isEmpty() && stall.from() < loadEnd())
        .filter(stall -> ProblemThresholds.isMost(stall.length(), measuredNanos()))
        .map(stall ->
            ofGroup(
                group,
                KafkaMetric.STALL,
                stall.length(),
                "stalled for " + Durations.words(Duration.ofNanos(stall.length())),
                "it did not advance in " + stall.partition()));
  }

  /** Reports a notable lag that grew in each of the last two quarters of the load. */
  private Optional<UncheckedProblem> fallsBehind(GroupFigures group) {
    long quarter = measuredNanos() / 4;
    long last = lagAt(group.lag(), loadEnd());
    long before = lagAt(group.lag(), loadEnd() - quarter);
    long earlier = lagAt(group.lag(), loadEnd() - 2 * quarter);
    boolean grows = earlier > 0 && before > 1.1 * (double) earlier && last > 1.1 * (double) before;
    boolean isNotable =
        last >= NOTABLE_LAG
            ? last >= NOTABLE_SHARE / 2 * (double) group.processed()
            : last >= MIN_LAG && 2 * last >= group.processed();
    if (!grows || !isNotable) {
      return Optional.empty();
    }
    return Optional.of(
        ofGroup(
            group,
            KafkaMetric.LAG,
            last,
            "kept falling behind",
            "its lag was "
                + NumberFormats.count(last, "record")
                + " and growing when the load ended"));
  }

  private static long lagAt(List<LagSample> samples, long time) {
    return samples.stream()
        .filter(sample -> sample.time() < time)
        .reduce((earlier, later) -> later)
        .map(LagSample::records)
        .orElse(0L);
  }

  private static UncheckedProblem ofGroup(
      GroupFigures group, KafkaMetric measure, long amount, String predicate, String evidence) {
    String limit =
        SuggestedLimit.below(
            (double) amount, measure.isDuration() ? MetricUnit.NANOSECONDS : MetricUnit.COUNT);
    return new UncheckedProblem(
        "log." + group.name() + "." + measure.key(),
        "group " + group.name() + " " + predicate,
        Optional.of(evidence + group.bottleneck().map(text -> "; " + text).orElse("")),
        Optional.of(
            "{ log: { group: \""
                + group.name()
                + "\", "
                + measure.key()
                + ": \""
                + limit
                + "\" } }"));
  }

  private long loadEnd() {
    return Math.min(log.faultsEnd(), log.end());
  }

  private long measuredNanos() {
    return loadEnd() - log.warmUp();
  }
}
