package dev.faultline.maelstrom.services;

import dev.faultline.trace.Fact;

/**
 * {@code seq-kv} applied a request to an old value of its key, as sequential consistency allows.
 */
public record StaleAnswer(boolean isRead, String newest) implements Fact {
  @Override
  public String describe() {
    return (isRead ? "a legal stale read" : "a legal answer from a stale version")
        + "; the newest value is "
        + newest;
  }
}
