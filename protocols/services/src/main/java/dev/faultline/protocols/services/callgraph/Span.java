package dev.faultline.protocols.services.callgraph;

import dev.faultline.values.NodeId;

/**
 * A span of a sampled request, as in OpenTelemetry. Times are virtual nanoseconds.
 *
 * @param parent 0 for the root
 * @param node the container or client that recorded it
 * @param error why it failed; empty if it succeeded
 */
public record Span(
    long id,
    long parent,
    Kind kind,
    String service,
    NodeId node,
    String name,
    long start,
    long end,
    String error) {

  public enum Kind {
    /** The handling of a request, including its wait for a thread. */
    SERVER,
    /** One attempt of a call. */
    CLIENT
  }

  public long nanos() {
    return end - start;
  }

  public boolean failed() {
    return !error.isEmpty();
  }
}
