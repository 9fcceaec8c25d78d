package dev.faultline.outside;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;

/** Wraps a JDK clock and reports each read as nondeterminism; creating one is harmless. */
final class InstrumentedClock extends Clock {
  private final Clock real;

  InstrumentedClock(Clock real) {
    this.real = real;
  }

  @Override
  public Instant instant() {
    NondeterminismDetector.reportCall(NondeterminismSource.CLOCK, "Clock.instant()");
    return real.instant();
  }

  @Override
  public long millis() {
    NondeterminismDetector.reportCall(NondeterminismSource.CLOCK, "Clock.millis()");
    return real.millis();
  }

  @Override
  public ZoneId getZone() {
    return real.getZone();
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return new InstrumentedClock(real.withZone(zone));
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof InstrumentedClock clock && clock.real.equals(real);
  }

  @Override
  public int hashCode() {
    return real.hashCode();
  }

  @Override
  public String toString() {
    return real.toString();
  }
}
