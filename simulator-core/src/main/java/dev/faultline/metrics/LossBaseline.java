package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import java.util.List;

/**
 * What a run lost before its first fault, to compare later losses with.
 *
 * @param wholeBaseline the loss rate from the warm-up to the first fault
 * @param isPeak whether the background is that of a peak, which hides dips
 */
record LossBaseline(BackgroundLoss background, BackgroundLoss wholeBaseline, boolean isPeak) {

  static LossBaseline of(Disruptions found, long warmUp, long firstFault) {
    BackgroundLoss background = BackgroundLoss.of(found, warmUp, firstFault);
    return new LossBaseline(
        background,
        BackgroundLoss.ofWholeBaseline(found, warmUp, firstFault),
        background.isPeak(found, warmUp, firstFault));
  }

  /** Returns whether the buckets lose significantly more than either sample. */
  boolean isExceededBy(List<Bucket> buckets, int tests) {
    return background.isExceededBy(buckets, tests) || wholeBaseline.isExceededBy(buckets, tests);
  }
}
