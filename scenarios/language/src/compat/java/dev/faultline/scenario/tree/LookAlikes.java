package dev.faultline.scenario.tree;

/**
 * @deprecated Use {@link UnicodeConfusableDetector}.
 */
@Deprecated
public final class LookAlikes extends UnicodeConfusableDetector {
  private LookAlikes() {}
}
