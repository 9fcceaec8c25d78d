package dev.faultline.protocols.mapreduce;

import dev.faultline.trace.SilentFact;

/** A worker fails an attempt because an operation of the block store has failed. */
public record StorageFailure(AttemptId attempt, Operation operation) implements SilentFact {
  /** What the attempt could not do. */
  public enum Operation {
    READ("could not read its input block from any data node"),
    WRITE("could not write its output"),
    COMMIT("could not commit its output");

    private final String words;

    Operation(String words) {
      this.words = words;
    }

    public String describe() {
      return words;
    }
  }
}
