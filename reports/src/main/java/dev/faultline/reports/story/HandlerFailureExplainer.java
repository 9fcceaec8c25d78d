package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.List;
import java.util.SortedSet;

/** Explains a handler that threw, hung or broke determinism, by the events that led to it. */
record HandlerFailureExplainer(Account account, Violation violation) {
  private static final String REASON =
      "A program that throws, or never returns, is of no use to whoever relies on it.";

  private static final String REASON_FOR_DETERMINISM =
      "A run that depends on real clocks, unseeded randomness or threads cannot be replayed.";

  Story story() {
    Recording recording = account.recording();
    SortedSet<Long> events = CausalChainWalker.of(recording, violation.event());
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    for (long event : events) {
      recording
          .step(event)
          .filter(step -> !step.isFault())
          .ifPresent(step -> describe(step, builder));
    }
    for (Reported fact : recording.facts()) {
      if (events.contains(fact.event())) {
        builder.fact(fact, Priority.SUBJECT);
      }
    }
    DiagramNodeOrder participants = new DiagramNodeOrder(account, events);
    long from = events.isEmpty() ? 0 : recording.timeOf(events.first());
    RelevantFaultSelector relevant =
        new RelevantFaultSelector(account, participants.nodes(), from, from, violation.time());
    relevant.describe(builder);
    return new Story(
        Story.Opening.EXCEPTION,
        ViolationMessageTimeEditor.abbreviated(violation.message()),
        isDeterminismViolation() ? REASON_FOR_DETERMINISM : REASON,
        violation.stack().orElse(""),
        builder.steps(),
        Picture.of(account, events, relevant.faults()));
  }

  private boolean isDeterminismViolation() {
    return violation.check().equals(Violation.DETERMINISM);
  }

  private String end() {
    if (isDeterminismViolation()) {
      return ", and reaches out of the simulation";
    }
    return violation.check().equals(ExplanationBuilder.HANG)
        ? ", and never returns"
        : ", and throws";
  }

  private void describe(Step step, ExplanationSentenceSelector builder) {
    boolean last = step.event() == violation.event();
    builder.add(
        step.time(),
        step.event(),
        List.of(step.node()),
        NodeEventDescriber.of(step) + (last ? end() : ""),
        last ? Priority.CULPRIT : Priority.CONTEXT);
  }
}
