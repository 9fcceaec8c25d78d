package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.trace.EventKind;
import dev.faultline.values.BinarySearch;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A reply from a server that then crashed and lost unsynced writes. Lost writes cause no later
 * event, so this never appears in a causal chain and has to be searched for separately.
 *
 * @param arrival the event in which the server handled the message that it replied to
 * @param reply the type of its reply
 */
record ReplyBeforeLostWrite(Step arrival, String reply, FaultSpan crash) {
  /**
   * Returns the run's first reply whose server then crashed and lost unsynced writes.
   *
   * @param senders the events whose messages belong to the explanation
   * @param until the end of the explained period, in virtual nanoseconds
   */
  static Optional<ReplyBeforeLostWrite> first(Account account, Set<Long> senders, long until) {
    Recording recording = account.recording();
    List<FaultSpan> crashes =
        account.faults().stream()
            .filter(fault -> fault.takesNodesDown() && fault.from() <= until)
            .toList();
    Set<Long> handlers = new HashSet<>();
    for (Happening happening : recording.happenings()) {
      if (happening instanceof Step step
          && step.kind() == EventKind.MESSAGE
          && senders.contains(step.cause())) {
        handlers.add(step.event());
      } else if (happening instanceof Sending reply && handlers.contains(reply.event())) {
        Step arrival = recording.step(reply.event()).orElseThrow();
        Optional<FaultSpan> crash =
            reply.to().equals(arrival.peer())
                ? crashBeforeSync(recording, arrival, crashes)
                : Optional.empty();
        if (crash.isPresent()) {
          return Optional.of(new ReplyBeforeLostWrite(arrival, reply.type(), crash.get()));
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<FaultSpan> crashBeforeSync(
      Recording recording, Step arrival, List<FaultSpan> crashes) {
    return recording.stops().stream()
        .filter(stop -> stop.node().equals(arrival.node()) && stop.event() >= arrival.event())
        .findFirst()
        .filter(stop -> stop.writes() > 0 && !isSynced(recording, arrival, stop.event()))
        .flatMap(stop ->
            crashes.stream()
                .filter(fault -> fault.from() == stop.time() && fault.nodes().contains(stop.node()))
                .findFirst());
  }

  /**
   * Returns whether the server completed a sync, up to event {@code until}, that it issued in or
   * after the handler of {@code arrival}. An earlier sync does not cover what that handler wrote.
   */
  private static boolean isSynced(Recording recording, Step arrival, long until) {
    return BinarySearch.since(arrival.time(), recording.steps(), Step::time).stream()
        .takeWhile(step -> step.event() <= until)
        .anyMatch(step ->
            step.kind() == EventKind.SYNC
                && step.node().equals(arrival.node())
                && step.cause() >= arrival.event());
  }

  String text() {
    return arrival.node()
        + " "
        + NodeEventDescriber.of(arrival)
        + ", and answers "
        + reply
        + " without waiting for a sync";
  }
}
