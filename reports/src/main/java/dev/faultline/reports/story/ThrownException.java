package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.List;
import java.util.SortedSet;

/**
 * The story of a handler that threw, never returned, or reached out of the simulation: its event,
 * and what led to it.
 */
final class ThrownException {
  private static final String REASON =
      "A program that throws, or never returns, is of no use to whoever relies on it.";

  private static final String REASON_FOR_DETERMINISM =
      "What depends on real clocks, chance or threads is another run each time.";

  private final Account account;
  private final Recording recording;
  private final Violation violation;

  ThrownException(Account account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
  }

  Story story() {
    SortedSet<Long> events = Causes.of(recording, violation.event());
    Telling telling = new Telling();
    for (long event : events) {
      recording.step(event).filter(step -> !step.isFault()).ifPresent(step -> tell(step, telling));
    }
    for (Reported fact : recording.facts()) {
      if (events.contains(fact.event())) {
        telling.fact(fact, Weight.SUBJECT);
      }
    }
    Cast cast = new Cast(account, events);
    long from = events.isEmpty() ? 0 : recording.timeOf(events.first());
    Impact impact = new Impact(account, cast.nodes(), from, from, violation.time());
    impact.tell(telling);
    return new Story(
        Story.Opening.EXCEPTION,
        Headline.of(violation.message()),
        isOfDeterminism() ? REASON_FOR_DETERMINISM : REASON,
        violation.stack().orElse(""),
        telling.steps(),
        Picture.of(events, cast.lanes(impact.faults()), impact.faults()));
  }

  private boolean isOfDeterminism() {
    return violation.check().equals(Violation.DETERMINISM);
  }

  private String end() {
    if (isOfDeterminism()) {
      return ", and reaches out of the simulation";
    }
    return violation.check().equals(Storyteller.HANG) ? ", and never returns" : ", and throws";
  }

  private void tell(Step step, Telling telling) {
    boolean last = step.event() == violation.event();
    telling.add(
        step.time(),
        step.event(),
        List.of(step.node()),
        StepWords.of(step) + (last ? end() : ""),
        last ? Weight.CULPRIT : Weight.CONTEXT);
  }
}
