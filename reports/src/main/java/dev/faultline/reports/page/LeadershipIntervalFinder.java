package dev.faultline.reports.page;

import dev.faultline.history.LeaderSpan;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Stop;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the intervals in which each node claimed to be the leader. A run's result lists only the
 * newest leader at any time, but many bugs involve a stale leader that has not noticed.
 */
final class LeadershipIntervalFinder {
  private final Map<NodeId, LeaderSpan> leading = new HashMap<>();
  private final List<LeaderSpan> spans = new ArrayList<>();

  private LeadershipIntervalFinder() {}

  /**
   * Derives the intervals from the facts that nodes reported.
   *
   * @param end the end of the run, in virtual nanoseconds
   */
  static List<LeaderSpan> of(Recording recording, long end) {
    LeadershipIntervalFinder claims = new LeadershipIntervalFinder();
    List<Stop> stops = recording.stops();
    int stop = 0;
    for (Reported fact : recording.facts()) {
      while (stop < stops.size() && stops.get(stop).event() <= fact.event()) {
        claims.endClaim(stops.get(stop).node(), stops.get(stop).time());
        stop++;
      }
      claims.on(fact);
    }
    stops.subList(stop, stops.size()).forEach(last -> claims.endClaim(last.node(), last.time()));
    List.copyOf(claims.leading.keySet()).forEach(node -> claims.endClaim(node, end));
    claims.spans.sort(Comparator.comparingLong(LeaderSpan::from).thenComparing(LeaderSpan::node));
    return claims.spans;
  }

  private void on(Reported fact) {
    if (fact.fact() instanceof Leadership leadership) {
      endClaim(fact.node(), fact.time());
      LeaderSpan begun = new LeaderSpan(fact.node(), leadership.term(), fact.time(), fact.time());
      leading.put(fact.node(), begun);
    } else if (fact.fact() instanceof Following) {
      endClaim(fact.node(), fact.time());
    }
  }

  private void endClaim(NodeId node, long time) {
    LeaderSpan span = leading.remove(node);
    if (span != null) {
      spans.add(new LeaderSpan(node, span.term(), span.from(), time));
    }
  }
}
