package dev.faultline.simulation;

import dev.faultline.trace.HandlerStarted;
import org.apiguardian.api.API;

/** A {@link Deployment} that needs more from a run than the scenario states. */
@API(status = API.Status.STABLE)
public interface RunRequirements {

  /** Returns whether every link must keep the order of its messages. */
  default boolean needsFifo() {
    return false;
  }

  /** Returns whether nodes communicate only over TCP, which every run then uses. */
  default boolean needsTcp() {
    return false;
  }

  /**
   * Returns whether each request has a TCP connection of its own. Unless the scenario states {@code
   * network.tcp}, a lost message is then retransmitted without holding up others.
   */
  @API(status = API.Status.INTERNAL)
  default boolean hasConnectionPerRequest() {
    return false;
  }

  /** Returns whether invariants or metrics need the fact {@link HandlerStarted}. */
  default boolean needsHandlerFacts() {
    return false;
  }

  /**
   * Returns whether the probes of the recovery phase must use the workload's mix and timeout,
   * because clients may support no other operations and never retry by themselves.
   */
  @API(status = API.Status.INTERNAL)
  default boolean needsProbesLikeLoad() {
    return false;
  }
}
