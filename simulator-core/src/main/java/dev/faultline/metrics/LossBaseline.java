package dev.faultline.metrics;

import dev.faultline.history.Disruptions;
import dev.faultline.history.Disruptions.Bucket;
import java.util.List;

/**
 * What a run lost before its first fault, to compare later losses with.
 *
 * @param wholeCalm of all the time from the warm-up on
 * @param isOfPeak whether the background is that of a peak, which hides dips
 */
record LossBaseline(Background background, Background wholeCalm, boolean isOfPeak) {

  static LossBaseline of(Disruptions found, long warmUp, long firstFault) {
    Background background = Background.of(found, warmUp, firstFault);
    return new LossBaseline(
        background,
        Background.ofWholeCalm(found, warmUp, firstFault),
        background.isOfPeak(found, warmUp, firstFault));
  }

  /** Whether some buckets together lose more than either sample, in one of so many tests. */
  boolean isExceededBy(List<Bucket> buckets, int tests) {
    return background.isExceededBy(buckets, tests) || wholeCalm.isExceededBy(buckets, tests);
  }
}
