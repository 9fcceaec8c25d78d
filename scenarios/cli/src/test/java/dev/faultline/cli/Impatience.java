package dev.faultline.cli;

import dev.faultline.output.support.InterruptHandler;
import java.util.concurrent.atomic.AtomicLong;

/** Somebody who presses Ctrl-C when a command that listens has looked for that so many times. */
final class Impatience implements InterruptHandler {
  private final AtomicLong left;
  private volatile boolean listening;

  Impatience(long times) {
    this.left = new AtomicLong(times);
  }

  @Override
  public void listen() {
    listening = true;
  }

  @Override
  public boolean happened() {
    return listening && left.getAndDecrement() <= 0;
  }
}
