package dev.faultline.reports.story;

/**
 * @deprecated Use {@link RestartTimeFinder}.
 */
@Deprecated
public final class Restarts extends RestartTimeFinder {
  private Restarts() {}
}
