package dev.faultline.family.services.story;

import dev.faultline.protocols.services.callgraph.ClusterEvent;
import dev.faultline.values.NumberFormats;

/** Says how often an event of the cluster occurred. */
public final class ClusterEventRepeats {

  private ClusterEventRepeats() {}

  /** Returns the words that follow the event's text; none if it occurred once. */
  public static String describe(ClusterEvent event) {
    if (event.count() == 1) {
      return "";
    }
    String last = NumberFormats.since(event.last());
    return ", "
        + NumberFormats.count(event.count(), "time")
        + (last.equals(NumberFormats.since(event.first())) ? "" : " until " + last);
  }
}
