package dev.faultline.reports.page;

import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.FaultStartEventFinder;
import dev.faultline.reports.story.Story;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the events of a long run that fit on the report page. It always keeps the events of the
 * run's {@link Story stories}, the last events, and the events that follow each of the first
 * faults.
 */
final class PageEventSelector {
  /** The most events that are kept with their time, node, type and cause. */
  private static final int MAX_EVENTS = 250_000;

  /** Up to this many events, all are kept with their details, such as message contents. */
  private static final int MAX_DETAILED_EVENTS = 20_000;

  /** A longer run has details for its stories, and for this many of its last events. */
  private static final int LAST_DETAILED_EVENTS = 8_000;

  /** The number of events kept after each fault, to show its effect. */
  private static final int EVENTS_AFTER_FAULT = 100;

  /** Only this many faults keep the events after them; those in the explanation come first. */
  private static final int MAX_FAULTS = 50;

  private final BitSet pinned = new BitSet();
  private final boolean onlyLast;
  private final long total;
  private final long steps;
  private final long detailed;
  private final String afterFaults;

  /** Selects the events of one of {@code share} runs, which share the page's size budget. */
  PageEventSelector(Recording recording, List<Story> stories, List<FaultSpan> faults, int share) {
    this.steps = Math.min(MAX_EVENTS / share, recording.steps().size());
    this.onlyLast = recording.steps().size() <= MAX_EVENTS && recording.forgotten() > 0;
    this.detailed =
        Math.min(
            (steps <= MAX_DETAILED_EVENTS ? MAX_DETAILED_EVENTS : LAST_DETAILED_EVENTS) / share,
            steps);
    this.total = recording.events();
    for (Story story : stories) {
      story.picture().events().forEach(event -> pinned.set(event.intValue()));
      story.steps().forEach(step -> step.events().forEach(event -> pinned.set(event.intValue())));
    }
    List<Long> begun =
        Stream.concat(
                stories.stream().flatMap(story -> story.picture().faults().stream()),
                faults.stream())
            .distinct()
            .map(fault -> FaultStartEventFinder.of(recording, fault))
            .filter(event -> event > 0)
            .toList();
    begun.stream().limit(MAX_FAULTS).forEach(this::pinFollowing);
    this.afterFaults =
        "what followed " + (begun.size() > MAX_FAULTS ? MAX_FAULTS + " of the " : "") + "faults";
  }

  private void pinFollowing(long event) {
    pinned.set((int) event, (int) event + EVENTS_AFTER_FAULT);
  }

  boolean keeps(Step step) {
    return step.event() > total - steps || pinned.get((int) step.event());
  }

  /** Returns whether the event is kept with its details, such as message contents. */
  boolean details(long event) {
    return event > total - detailed || pinned.get((int) event);
  }

  /** Returns the first and last event of each range that is kept with its details. */
  List<List<Long>> detailedRanges() {
    List<List<Long>> ranges = new ArrayList<>();
    int from = pinned.nextSetBit(0);
    while (from >= 0 && from <= total - detailed) {
      int end = pinned.nextClearBit(from);
      ranges.add(List.of((long) from, Math.min(end - 1, total - detailed)));
      from = pinned.nextSetBit(end);
    }
    ranges.add(List.of(total - detailed + 1, total));
    return ranges;
  }

  /** Returns sentences that describe what was omitted. */
  List<String> notes() {
    if (total <= detailed) {
      return List.of();
    }
    if (onlyLast) {
      return List.of(
          "Of "
              + NumberFormats.count(total, "event")
              + " the last "
              + NumberFormats.count(steps)
              + " are kept, with message contents for the last "
              + NumberFormats.count(detailed)
              + ".");
    }
    String texts =
        "Message contents and fact descriptions are kept for the stories, for "
            + afterFaults
            + ", and for the last "
            + NumberFormats.count(detailed)
            + " events.";
    String events =
        "Of "
            + NumberFormats.count(total)
            + " events the last "
            + NumberFormats.count(steps)
            + " are kept, the stories, and "
            + afterFaults
            + ".";
    return total <= steps ? List.of(texts) : List.of(events, texts);
  }
}
