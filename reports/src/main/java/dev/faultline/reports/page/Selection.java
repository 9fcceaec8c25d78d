package dev.faultline.reports.page;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.Units;
import dev.faultline.reports.story.FaultEvents;
import dev.faultline.reports.story.Story;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * What of a long run fits on the page. The story, what followed the faults, and the last events are
 * never left out; of a run with hundreds of faults, what followed the first of them.
 */
final class Selection {
  /** So many events are kept with when, where, what and why. */
  private static final int STEPS = 250_000;

  /** So many, the last ones, are kept with all they said as well. */
  private static final int DETAILED = 20_000;

  /** What a fault does shows in the events after it. */
  private static final int AFTER_FAULT = 100;

  /** So many faults, those of the story first, are kept with what followed them. */
  private static final int FAULTS = 50;

  private final BitSet never = new BitSet();
  private final boolean onlyLast;
  private final long total;
  private final long steps;
  private final long detailed;
  private final String afterFaults;

  /**
   * @param share how many runs the page has, which share its room
   */
  Selection(Recording recording, Story story, List<FaultSpan> faults, int share) {
    this.steps = Math.min(STEPS / share, recording.steps().size());
    this.onlyLast = recording.steps().size() <= STEPS && recording.forgotten() > 0;
    this.detailed = Math.min(DETAILED / share, steps);
    this.total = recording.events();
    story.picture().events().forEach(event -> never.set(event.intValue()));
    story.steps().forEach(step -> step.events().forEach(event -> never.set(event.intValue())));
    List<Long> begun =
        Stream.concat(story.picture().faults().stream(), faults.stream())
            .distinct()
            .map(fault -> FaultEvents.of(recording, fault))
            .filter(event -> event > 0)
            .toList();
    begun.stream().limit(FAULTS).forEach(this::protect);
    this.afterFaults =
        "what followed " + (begun.size() > FAULTS ? FAULTS + " of the " : "") + "faults";
  }

  private void protect(long event) {
    never.set((int) event, (int) event + AFTER_FAULT);
  }

  boolean keeps(Step step) {
    return step.event() > total - steps || never.get((int) step.event());
  }

  /** Is the event kept with its texts? */
  boolean details(long event) {
    return event > total - detailed || never.get((int) event);
  }

  /** What is left out, a sentence each. */
  List<String> notes() {
    if (total <= detailed) {
      return List.of();
    }
    if (onlyLast) {
      return List.of(
          "Of "
              + Units.count(total, "event")
              + " the last "
              + Units.count(steps)
              + " are kept, and what was said in the last "
              + Units.count(detailed)
              + ".");
    }
    String texts =
        "What messages said and facts in words are kept for the story, for "
            + afterFaults
            + ", and for the last "
            + detailed
            + " events.";
    String events =
        "Of "
            + total
            + " events the last "
            + steps
            + " are kept, the story, and "
            + afterFaults
            + ".";
    return total <= steps ? List.of(texts) : List.of(events, texts);
  }
}
