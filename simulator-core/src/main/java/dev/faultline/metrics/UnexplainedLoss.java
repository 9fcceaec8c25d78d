package dev.faultline.metrics;

import dev.faultline.check.Ending;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A dip after the first fault that belongs to no fault, so that the figures of faults leave it out.
 * Times are virtual nanoseconds.
 */
@API(status = API.Status.STABLE)
public record UnexplainedLoss(long from, long to, long lost) {

  /** Fewer lost operations may be noise. */
  static final int LEAST = 10;

  /** Those of a run, in order. */
  public static List<UnexplainedLoss> of(Ending ending) {
    return Impacts.of(ending).map(Impacts::unexplained).orElse(List.of());
  }
}
