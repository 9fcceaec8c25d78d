package dev.faultline.trace;

/** An incarnation of a node ended. The simulator reports it, not the node. */
public record Crashed() implements SilentFact {
  @Override
  public String inWords() {
    return "crashed";
  }
}
