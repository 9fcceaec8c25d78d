package dev.faultline.metrics;

import dev.faultline.check.LostWrites;
import dev.faultline.work.Period;
import java.util.Optional;

/**
 * @deprecated Use {@link FaultObserver}.
 */
@Deprecated
public final class SymptomWatch extends FaultObserver {
  public SymptomWatch(
      Period period, boolean hasFaults, boolean detects, Optional<LostWrites> lostWrites) {
    super(period, hasFaults, detects, lostWrites);
  }
}
