package dev.faultline.family.programs;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.CausalChainWalker;
import dev.faultline.reports.story.ClientValueFinder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.trace.ByteStreamSegment;
import dev.faultline.trace.EventKind;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes the operations of a program's clients, with the statements and requests that mention a
 * written value. For other protocols, the sentences say only which servers received its text. They
 * never say that a server did not, because the value may be encoded or split between segments.
 */
final class ProgramOperationDescriber {
  /** The operations of an explanation share this many sentences about their exchanges. */
  private static final int MAX_EXCHANGES = 14;

  private final ExplanationInput account;
  private final Recording recording;
  private final ExplanationSentenceSelector builder;
  private final long until;
  private final SortedSet<Long> events = new TreeSet<>();
  private final ExchangeDescriber exchanges;
  private final int exchangesPerOperation;

  /**
   * Creates the describer, which ignores what follows {@code until} (virtual nanoseconds).
   *
   * @param operations how many operations it will describe
   */
  ProgramOperationDescriber(
      ExplanationInput account, ExplanationSentenceSelector builder, long until, int operations) {
    this.account = account;
    this.recording = account.recording();
    this.builder = builder;
    this.until = until;
    this.exchanges = new ExchangeDescriber(recording, builder, events, until);
    this.exchangesPerOperation = Math.max(1, MAX_EXCHANGES / Math.max(1, operations));
  }

  ExchangeDescriber exchanges() {
    return exchanges;
  }

  /** Returns the events to draw for the operations that were described. */
  List<Long> events() {
    return events.stream().filter(event -> recording.step(event).isPresent()).toList();
  }

  void describe(Operation operation, Priority priority) {
    long begins = recording.beginning(operation.id());
    events.add(begins);
    String asks = operation.client() + " asks: " + account.request(operation);
    if (operation.outcome() instanceof Outcome.Unknown) {
      builder.add(operation.invoked(), begins, asks + "; its outcome stays unknown", priority);
    } else if (operation.completed() > until) {
      builder.add(operation.invoked(), begins, asks + "; it is still open at the end", priority);
    } else {
      builder.add(operation.invoked(), begins, asks, Priority.CONTEXT);
      describeOutcome(operation, begins, priority);
    }
    describeDeliveries(operation);
  }

  private void describeOutcome(Operation operation, long begins, Priority priority) {
    long ends = recording.ending(operation.id());
    events.addAll(CausalChainWalker.of(recording, ends).tailSet(begins));
    String what =
        operation.succeeded()
            ? account.briefWords(operation)
            : "failed to " + account.request(operation);
    String after =
        recording
            .step(ends)
            .map(step ->
                step.content() instanceof ByteStreamSegment segment
                    ? ", after " + segment.describe() + " from " + step.peer()
                    : "")
            .orElse("");
    builder.add(operation.completed(), ends, operation.client() + " " + what + after, priority);
  }

  private void describeDeliveries(Operation operation) {
    SortedSet<String> values = ClientValueFinder.in(operation.operation());
    // Of several values, as in a compare-and-set, it is not known which one is written.
    if (values.size() != 1) {
      return;
    }
    Pattern value = Pattern.compile(Pattern.quote(values.first()) + "(?![0-9])");
    Set<Step> described =
        exchanges.describeMentions(
            values.first(), value, operation.invoked(), exchangesPerOperation);
    Set<NodeId> unreached = new HashSet<>(account.system());
    for (Step step : stepsSince(operation.invoked()).toList()) {
      if (unreached.contains(step.node())
          && step.content() instanceof ByteStreamSegment segment
          && value.matcher(segment.payload()).find()) {
        unreached.remove(step.node());
        boolean unsynced = crashesBeforeSync(step);
        if (described.contains(step) && !unsynced) {
          continue;
        }
        events.add(step.cause());
        events.add(step.event());
        String words = "received data containing " + values.first() + " from " + step.peer();
        builder.add(
            step.time(),
            step.event(),
            List.of(step.node()),
            unsynced ? words + "; no fsync completed before its crash" : words,
            unsynced ? Priority.SUBJECT : Priority.CONTEXT);
      }
    }
  }

  private boolean crashesBeforeSync(Step arrival) {
    long synced =
        stepsSince(arrival.time())
            .filter(step -> step.kind() == EventKind.SYNC && step.node().equals(arrival.node()))
            .mapToLong(Step::event)
            .findFirst()
            .orElse(Long.MAX_VALUE);
    return recording.stops().stream()
        .filter(stop -> stop.node().equals(arrival.node()) && stop.time() <= until)
        .anyMatch(
            stop -> stop.writes() > 0 && stop.event() >= arrival.event() && stop.event() < synced);
  }

  private Stream<Step> stepsSince(long time) {
    return BinarySearch.since(time, recording.steps(), Step::time).stream()
        .takeWhile(step -> step.time() <= until);
  }
}
