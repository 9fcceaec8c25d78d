package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.fault.FaultKind;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.schedule.ScheduleProgress;
import dev.faultline.schedule.ScheduleRunner;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Explains why a run with a schedule could not go on: a deadlock, or an impossible step. */
record ScheduleEndExplainer(ExplanationInput account) {
  private static final String DEADLOCK_REASON =
      "No timeout is running that could end the wait, so the operation can never complete.";
  private static final String IMPOSSIBLE_REASON =
      "The nodes do not do what the schedule expects, as happens after a fix. The remaining steps were not taken, so the run shows neither a violation nor its absence.";

  static boolean appliesTo(ExplanationInput account) {
    return account
        .result()
        .notes()
        .schedule()
        .filter(schedule ->
            account
                .violation()
                .map(violation -> violation.check().equals(ScheduleRunner.DEADLOCK))
                .orElse(schedule.impossible().isPresent()))
        .isPresent();
  }

  Story story() {
    Optional<Violation> deadlock = account.violation();
    ScheduleProgress schedule = account.result().notes().schedule().orElseThrow();
    long end = deadlock.map(Violation::time).orElse(account.result().end());
    CausalSlice slice =
        new CausalSlice(
            account,
            new Criterion(
                lastEvents(),
                List.of(),
                List.of(),
                deadlock.isPresent() ? waiting(end) : List.of(),
                0,
                end),
            CausalSlice.MAX_SENTENCES);
    SortedSet<Long> events = slice.events();
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    if (deadlock.isPresent()) {
      for (Operation operation : waiting(end)) {
        builder.add(
            end,
            0,
            operation.client()
                + " still waits for "
                + account.request(operation)
                + ", and nothing can happen any more",
            Priority.CULPRIT);
      }
    } else {
      builder.add(
          end,
          0,
          "Step " + (schedule.taken() + 1) + " of the schedule cannot be taken",
          Priority.CULPRIT);
    }
    RelevantFaultSelector relevant = slice.faults(events, 0, 0);
    relevant.describe(builder);
    return new Story(
        Story.Opening.FACTS,
        deadlock
            .map(Violation::message)
            .orElseGet(() -> "Undecided: " + schedule.impossible().orElseThrow()),
        deadlock.isPresent() ? DEADLOCK_REASON : IMPOSSIBLE_REASON,
        "",
        new SliceDescriber(slice).mergedWith(builder.selected(), relevant),
        Picture.of(account, events, relevant.faults()));
  }

  /** Returns the last handler of each node, which decided that it does no more. */
  private List<Long> lastEvents() {
    SortedMap<NodeId, Long> last = new TreeMap<>();
    account.recording().steps().stream()
        .filter(step -> !step.isFault())
        .forEach(step -> last.put(step.node(), step.event()));
    return last.values().stream().sorted().toList();
  }

  /** Returns the operations that only the end of the run has ended. */
  private List<Operation> waiting(long end) {
    return account.result().history().stream()
        .filter(operation ->
            operation.outcome() instanceof Outcome.Unknown && operation.completed() >= end)
        .filter(operation ->
            account.faults().stream()
                .noneMatch(fault ->
                    fault.from() == end
                        && fault.nodes().contains(operation.client())
                        && fault.kind() != FaultKind.PAUSE))
        .toList();
  }
}
