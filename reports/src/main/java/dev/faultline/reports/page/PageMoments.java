package dev.faultline.reports.page;

import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.Moment;
import dev.faultline.reports.story.MomentFinder;
import dev.faultline.reports.story.Story;
import java.util.List;

/**
 * The stories that a page has besides that of its violation.
 *
 * @param key the key moments, the most telling first; none if a violation has its own story
 * @param operations one for each operation, in a run that has few
 */
record PageMoments(List<Moment> key, List<Moment> operations) {
  /** With more operations or events, the page shows only the chain of causes of each operation. */
  private static final int MAX_OPERATIONS = 200;

  private static final int MAX_EVENTS = 20_000;

  static PageMoments of(PageRun run, DrawnState state) {
    ExplanationInput account = run.account();
    if (run.story().opening() != Story.Opening.FAULTS || account.hasSchedule()) {
      return new PageMoments(List.of(), List.of());
    }
    MomentFinder finder = new MomentFinder(account, state);
    boolean isShort =
        account.result().hasHistory()
            && account.result().history().size() <= MAX_OPERATIONS
            && account.recording().events() <= MAX_EVENTS
            && !account.hasOpaqueTraffic();
    return new PageMoments(
        finder.keyMoments().stream().map(each -> each.named(run.names())).toList(),
        isShort
            ? finder.operations().stream()
                .map(each -> finder.ofOperation(each).named(run.names()))
                .toList()
            : List.of());
  }
}
