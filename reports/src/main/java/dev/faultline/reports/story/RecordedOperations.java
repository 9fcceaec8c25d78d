package dev.faultline.reports.story;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.values.NumberFormats;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The operations that began in a recording, also where the run kept no history. */
final class RecordedOperations {
  private final ExplanationInput account;
  private final List<Operation> all;
  private final Map<Long, Operation> byBeginning = new HashMap<>();
  private final Set<Long> endings = new HashSet<>();
  private final Set<String> writtenValues = new HashSet<>();

  RecordedOperations(ExplanationInput account) {
    this.account = account;
    Recording recording = account.recording();
    all =
        (account.result().hasHistory() ? account.result().history() : recording.operations())
            .stream()
                .filter(each -> recording.step(recording.beginning(each.id())).isPresent())
                .sorted(Comparator.comparingLong(Operation::id))
                .toList();
  }

  /** Returns them in the order in which they began. */
  List<Operation> all() {
    return all;
  }

  /** Returns those of the fault phase after its warm-up and start-up, as the figures count them. */
  Stream<Operation> measured() {
    long from = account.result().traffic().serviceLevels().measuredFrom();
    List<Operation> inPhase =
        all.stream().filter(each -> each.intended() < account.result().duration()).toList();
    return inPhase.stream().anyMatch(each -> each.intended() >= from)
        ? inPhase.stream().filter(each -> each.intended() >= from)
        : inPhase.stream();
  }

  Optional<Operation> begunIn(long event) {
    if (byBeginning.isEmpty()) {
      all.forEach(each -> byBeginning.putIfAbsent(account.recording().beginning(each.id()), each));
    }
    return Optional.ofNullable(byBeginning.get(event));
  }

  boolean endsIn(long event) {
    if (endings.isEmpty()) {
      endings.addAll(account.recording().endings());
    }
    return endings.contains(event);
  }

  /**
   * Returns whether a message or fact holds an operation itself; another client's equal operation
   * is another object. The history may be that of an earlier run, so the object comes from the
   * recording.
   */
  boolean isIn(@Nullable Object content, Operation operation) {
    Recording recording = account.recording();
    return recording
        .step(recording.beginning(operation.id()))
        .map(Step::content)
        .filter(own -> ContentWalker.contains(content, part -> part == own))
        .isPresent();
  }

  /** Returns whether a message or fact has the value of another write, and not this one's. */
  boolean isOfOtherWrite(@Nullable Object content, Operation write) {
    Set<String> own = ClientValueFinder.in(write.operation());
    if (own.isEmpty()) {
      return false;
    }
    if (writtenValues.isEmpty()) {
      all.forEach(each -> writtenValues.addAll(ClientValueFinder.in(each.operation())));
    }
    Set<String> values = ClientValueFinder.in(content);
    return Collections.disjoint(values, own) && values.stream().anyMatch(writtenValues::contains);
  }

  static boolean isLost(Operation operation) {
    return !(operation.outcome() instanceof Outcome.Ok<?>);
  }

  /** Like the latencies of a run, this includes the wait for a busy client. */
  static long length(Operation operation) {
    return operation.completed() - operation.intended();
  }

  /** Says how an operation ended, as a phrase that follows its client's name. */
  String ending(Operation operation) {
    long queued = operation.invoked() - operation.intended();
    String after =
        " after "
            + NumberFormats.duration(length(operation))
            + (queued == 0 ? "" : " (" + NumberFormats.duration(queued) + " queued at the client)");
    return switch (operation.outcome()) {
      case Outcome.Ok<?> ok ->
          (account.isDescribed(operation)
                  ? account.briefWords(operation)
                  : "has the result " + new ContentFormatter(any -> false).of(ok.result()))
              + ","
              + after;
      case Outcome.Failed<?> failed -> "fails" + after + ": " + failed.why();
      case Outcome.Unknown<?> unknown -> "gives up" + after + ", with the outcome unknown";
    };
  }
}
