package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessageTimeEditor;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.CausalSlice.Criterion;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.Story.Picture;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;

/** Explains a handler that threw, hung or broke determinism, by the events that led to it. */
record HandlerFailureExplainer(ExplanationInput account, Violation violation) {
  private static final String REASON =
      "A program that throws, or never returns, is of no use to whoever relies on it.";

  private static final String REASON_FOR_DETERMINISM =
      "A run that depends on real clocks, unseeded randomness or threads cannot be replayed.";

  Story story() {
    Recording recording = account.recording();
    SortedSet<Long> events = CausalChainWalker.of(recording, violation.event());
    long from = events.isEmpty() ? 0 : recording.timeOf(events.first());
    Optional<Step> last = recording.step(violation.event()).filter(step -> !step.isFault());
    CausalSlice slice =
        new CausalSlice(
            account,
            new Criterion(
                last.map(Step::event).stream().toList(),
                List.of(),
                last.map(Step::content).stream().toList(),
                List.of(),
                violation.time(),
                violation.time()),
            CausalSlice.MAX_SENTENCES);
    events.addAll(slice.events());
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    last.ifPresent(step ->
        builder.add(
            step.time(),
            step.event(),
            List.of(step.node()),
            NodeEventDescriber.of(step) + end(),
            Priority.CULPRIT));
    RelevantFaultSelector relevant = slice.faults(events, from, from);
    relevant.describe(builder);
    return new Story(
        Story.Opening.EXCEPTION,
        ViolationMessageTimeEditor.abbreviated(violation.message()),
        isDeterminismViolation() ? REASON_FOR_DETERMINISM : REASON,
        violation.stack().orElse(""),
        new SliceDescriber(slice).mergedWith(builder.selected(), relevant),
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
}
