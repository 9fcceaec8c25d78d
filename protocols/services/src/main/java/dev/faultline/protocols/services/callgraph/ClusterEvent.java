package dev.faultline.protocols.services.callgraph;

/**
 * Something that the orchestrator did, once or repeatedly. Times are virtual nanoseconds.
 *
 * @param text a sentence without a capital or a full stop, which all repetitions share
 */
public record ClusterEvent(Kind kind, String text, long first, long last, long count) {

  /** What an event is about, the most important first. */
  public enum Kind {
    /**
     * A rollout or a drain that did not complete; it lasts from the command to the state that it
     * describes.
     */
    INCOMPLETE,
    FAILOVER,
    HOST,
    RESTART,
    ROLLOUT,
    SCALING
  }
}
