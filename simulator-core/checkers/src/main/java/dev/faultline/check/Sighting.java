package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import org.apiguardian.api.API;

/**
 * An observed fact, with the node, time and event at which it was reported.
 *
 * @param node who reported it
 * @param time virtual nanoseconds
 * @param event the number of the event in which it was reported
 */
@API(status = API.Status.STABLE)
public record Sighting(Fact fact, NodeId node, long time, long event) {
  @Override
  public String toString() {
    return Durations.format(time) + " " + node + " " + fact + " (event " + event + ")";
  }
}
