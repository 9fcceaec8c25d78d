package dev.faultline.metrics;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Symptoms;
import dev.faultline.servicelevel.ServiceLevels;
import dev.faultline.servicelevel.Significance;
import java.util.List;

/**
 * Charges each lost write to at most one fault. Some losses show only after the recovery phase, so
 * the reruns of {@link EarlierFaults}, which end before it, cannot serve.
 */
final class CausedWriteLosses {
  private CausedWriteLosses() {}

  /** Returns, by the index of each fault, how many lost writes it adds to the faults before it. */
  static long[] of(List<FaultSpan> faults, Symptoms.Counts lost, ServiceLevels levels) {
    long[] caused = new long[faults.size()];
    long uncharged = lost.total();
    int reruns = 0;
    for (int i = faults.size() - 1; i >= 0; i--) {
      FaultSpan fault = faults.get(i);
      long before = lost.between(0, fault.from());
      long since = uncharged - before;
      long anyway =
          since > 0 && reruns++ < EarlierFaults.MAX_RUNS
              ? Math.clamp(levels.writesLostWithFaultsBefore(fault).orElse(0) - before, 0, since)
              : 0;
      caused[i] = Significance.exceeds(since, anyway) ? since - anyway : 0;
      uncharged = before + anyway;
    }
    return caused;
  }
}
