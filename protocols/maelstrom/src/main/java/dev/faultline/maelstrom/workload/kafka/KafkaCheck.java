package dev.faultline.maelstrom.workload.kafka;

import dev.faultline.check.Ending;
import dev.faultline.check.Validation;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.maelstrom.workload.CompleteRunCheck;
import dev.faultline.maelstrom.workload.Judgements;
import dev.faultline.maelstrom.workload.MaelstromWorkload;
import dev.faultline.maelstrom.workload.kafka.KafkaOperation.Poll;
import dev.faultline.maelstrom.workload.kafka.KafkaResult.Polled;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One rule for the logs. Each has a name of its own, so that shrinking keeps the anomaly. */
final class KafkaCheck implements Validation {
  /** In the order of the reports, in which a cause precedes the anomalies that follow from it. */
  private enum Rule {
    UNIQUE_OFFSETS("unique-offsets"),
    NO_DUPLICATES("no-duplicates"),
    ONLY_SENT_MESSAGES("only-sent-messages"),
    NO_ABORTED_READS("no-aborted-reads"),
    MONOTONIC_SENDS("monotonic-sends"),
    MONOTONIC_POLLS("monotonic-polls"),
    FINAL_POLLS("final-polls"),
    NO_LOST_WRITES("no-lost-writes"),
    NO_POLL_SKIPS("no-poll-skips");

    final String key;

    Rule(String key) {
      this.key = key;
    }
  }

  /** A history and its logs, which the checks of one run share. */
  private static final class Index {
    private @Nullable Ending ending;
    private List<Operation> history = List.of();
    private Collection<ObservedLog> logs = List.of();

    @SuppressWarnings("ReferenceEquality") // comparing two histories costs as much as indexing one
    void update(Ending other) {
      if (ending != other) {
        ending = other;
        history = other.history().stream().filter(MaelstromWorkload::wasInvoked).toList();
        logs = ObservedLog.of(history);
      }
    }
  }

  private final Rule rule;
  private final Index index;

  private KafkaCheck(Rule rule, Index index) {
    this.rule = rule;
    this.index = index;
  }

  /** Creates the checks of one run. */
  static List<Validation> all() {
    Index index = new Index();
    return Stream.of(Rule.values()).map(rule -> of(rule, index)).toList();
  }

  private static Validation of(Rule rule, Index index) {
    KafkaCheck check = new KafkaCheck(rule, index);
    boolean needsFinalPolls = rule == Rule.FINAL_POLLS || rule == Rule.NO_LOST_WRITES;
    return needsFinalPolls ? new CompleteRunCheck(check) : check;
  }

  @Override
  public String name() {
    return "kafka/" + rule.key;
  }

  @Override
  public Judgement judge(Ending ending) {
    index.update(ending);
    long evaluations =
        index.logs.stream().mapToLong(log -> log.sends().size() + log.reads().size()).sum();
    Optional<String> obstacle = obstacle(ending);
    if (obstacle.isPresent()) {
      return Judgements.undecided(evaluations, obstacle.get());
    }
    Optional<KafkaAnomaly> anomaly = anomalies(ending).findFirst();
    if (anomaly.isPresent()) {
      return Judgements.violation(
          name(),
          evaluations,
          anomaly.get().message(),
          anomaly.get().operations(),
          ending,
          rule == Rule.NO_LOST_WRITES);
    }
    return rule == Rule.NO_LOST_WRITES && hasUnpolledSends()
        ? Judgements.undecided(
            evaluations,
            "the final polls were still advancing at their time limit, so an unpolled message may still appear")
        : Judgements.pass(evaluations);
  }

  /** Returns why the rule cannot be checked. */
  private Optional<String> obstacle(Ending ending) {
    if (index.logs.isEmpty()) {
      return Optional.of("no client sent a message");
    }
    if (rule == Rule.NO_LOST_WRITES && hasUnpolledSends() && lastFinalSuccess(ending).isEmpty()) {
      return Optional.of("no final poll succeeded, so an unpolled message may still appear");
    }
    return index.logs.stream()
        .filter(ObservedLog::hasRepeatedSend)
        .findFirst()
        .map(log -> "expected unique messages, but two sends to key " + log.key() + " are equal");
  }

  private Stream<KafkaAnomaly> anomalies(Ending ending) {
    return switch (rule) {
      case UNIQUE_OFFSETS -> inEachLog(ContentAnomalies::sharedOffsets);
      case NO_DUPLICATES -> inEachLog(ContentAnomalies::duplicates);
      case ONLY_SENT_MESSAGES -> inEachLog(ContentAnomalies::unsentMessages);
      case NO_ABORTED_READS -> inEachLog(ContentAnomalies::abortedReads);
      case MONOTONIC_SENDS -> OrderAnomalies.nonmonotonicSends(index.history, index.logs);
      case MONOTONIC_POLLS -> inEachLog(OrderAnomalies::nonmonotonicPolls);
      case NO_POLL_SKIPS -> inEachLog(OrderAnomalies::pollSkips);
      case FINAL_POLLS ->
          hasUnpolledSends() && lastFinalSuccess(ending).isEmpty()
              ? finalPolls(ending).limit(1).map(ContentAnomalies::failedFinalPolls)
              : Stream.empty();
      case NO_LOST_WRITES ->
          lastFinalSuccess(ending).stream()
              .flatMap(poll ->
                  inEachLog(log -> ContentAnomalies.lostWrites(log, poll, isCatchingUp(ending))));
    };
  }

  private Stream<KafkaAnomaly> inEachLog(Function<ObservedLog, Stream<KafkaAnomaly>> finder) {
    return index.logs.stream().flatMap(finder);
  }

  private boolean hasUnpolledSends() {
    return index.logs.stream().flatMap(ContentAnomalies::unpolledSends).findAny().isPresent();
  }

  /** Returns the polls after the recovery, the last one first. */
  private Stream<Operation> finalPolls(Ending ending) {
    return index.history.reversed().stream()
        .filter(each ->
            each.operation() instanceof Poll && MaelstromWorkload.isFinal(each, ending.duration()));
  }

  private Optional<Operation> lastFinalSuccess(Ending ending) {
    return finalPolls(ending).filter(Operation::succeeded).findFirst();
  }

  /** Returns whether the last final poll of some client moved its position. */
  private boolean isCatchingUp(Ending ending) {
    return finalPolls(ending)
        .collect(
            Collectors.toMap(
                Operation::client, poll -> poll, (last, earlier) -> last, TreeMap::new))
        .values()
        .stream()
        .anyMatch(poll ->
            poll.outcome() instanceof Outcome.Ok<?>(Polled polled)
                && polled.batches().stream()
                    .anyMatch(batch -> batch.from() <= batch.highestOffset()));
  }
}
