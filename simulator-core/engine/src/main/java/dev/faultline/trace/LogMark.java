package dev.faultline.trace;

/** A note of the simulator in a node's log, such as that its process has started or exited. */
public record LogMark(String text) implements SilentFact {

  @Override
  public String describe() {
    return text;
  }
}
