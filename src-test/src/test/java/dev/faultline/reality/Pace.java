package dev.faultline.reality;

import java.util.concurrent.locks.LockSupport;

/** Waits in real time. */
final class Pace {
  private Pace() {}

  static void waitUntil(long nanoTime) {
    for (long left = nanoTime - System.nanoTime(); left > 0; left = nanoTime - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
