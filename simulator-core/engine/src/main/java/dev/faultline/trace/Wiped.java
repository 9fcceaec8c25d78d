package dev.faultline.trace;

/** A node that is down lost its disk. The simulator reports it, not the node. */
public record Wiped() implements SilentFact {
  @Override
  public String inWords() {
    return "lost its disk";
  }
}
