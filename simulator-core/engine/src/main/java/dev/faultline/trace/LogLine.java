package dev.faultline.trace;

/**
 * A line that a node printed. It is silent because logs may name things that differ between
 * machines.
 */
public record LogLine(String text) implements SilentFact {

  @Override
  public String describe() {
    return "logged: " + text;
  }
}
