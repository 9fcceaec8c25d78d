package dev.faultline.protocols.detector;

import java.time.Duration;

/** Suspects a peer that has been silent for a fixed time. */
public final class FixedTimeout implements Suspicion {
  private final long silenceNanos;
  private long last;

  /** Begins to watch now. */
  public FixedTimeout(Duration silence, long now) {
    silenceNanos = silence.toNanos();
    last = now;
  }

  @Override
  public void heard(long now) {
    last = now;
  }

  @Override
  public long deadline() {
    return last + silenceNanos;
  }
}
