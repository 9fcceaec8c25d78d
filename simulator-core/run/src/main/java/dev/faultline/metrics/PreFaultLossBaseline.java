package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import java.util.List;

/**
 * The rate at which a run lost operations before its first fault, against which later losses are
 * compared.
 *
 * @param wholeBaseline the loss rate from the warm-up to the first fault
 * @param isPeak whether {@code background}, the rate shortly before the first fault, was a
 *     temporary peak, which hides dips
 */
record PreFaultLossBaseline(
    FaultFreeLossRate background, FaultFreeLossRate wholeBaseline, boolean isPeak) {

  static PreFaultLossBaseline of(Disruptions found, long warmUp, long firstFault) {
    FaultFreeLossRate background = FaultFreeLossRate.of(found, warmUp, firstFault);
    return new PreFaultLossBaseline(
        background,
        FaultFreeLossRate.ofWholeBaseline(found, warmUp, firstFault),
        background.isPeak(found, warmUp, firstFault));
  }

  /** Returns whether these buckets lose significantly more than either pre-fault sample. */
  boolean isExceededBy(List<Bucket> buckets, int tests) {
    return background.isExceededBy(buckets, tests) || wholeBaseline.isExceededBy(buckets, tests);
  }
}
