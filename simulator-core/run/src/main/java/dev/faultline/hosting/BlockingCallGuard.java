package dev.faultline.hosting;

import java.util.concurrent.Future;

/** Rejects blocking calls, which would deadlock a handler. */
final class BlockingCallGuard {
  private BlockingCallGuard() {}

  /** Throws {@link IllegalStateException} if waiting for the future would block forever. */
  static void requireDone(Future<?> future) {
    if (!future.isDone()) {
      throw blockingError();
    }
  }

  static IllegalStateException blockingError() {
    return new IllegalStateException(
        "a node cannot wait for a future: nothing else happens before its handler returns; use"
            + " whenComplete");
  }
}
