package dev.faultline.maelstrom.workload;

import dev.faultline.trace.Fact;

/** A node has failed by itself, which is a violation of this check and ends the run. */
public record NodeFailed(String check) implements Fact {
  @Override
  public String describe() {
    return "violated " + check;
  }
}
