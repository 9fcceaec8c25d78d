package dev.faultline.maelstrom.workload;

import dev.faultline.trace.Fact;

/** A client received a reply that violates its schema, during an operation of this kind. */
public record MalformedReply(
    String kind, String request, String sender, String problem, String body) implements Fact {
  @Override
  public String describe() {
    return "received a malformed reply to " + request + " from " + sender + ": " + problem;
  }

  /** Leaves out the problem and the body, which a violation and a trace show beside it. */
  @Override
  public String toString() {
    return "a malformed reply from " + sender;
  }
}
