package dev.faultline.reports.story;

/**
 * @deprecated Use {@link CrashDataLossDescriber}.
 */
@Deprecated
public final class Losses extends CrashDataLossDescriber {
  private Losses() {}
}
