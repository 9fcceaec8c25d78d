package dev.faultline.scenario.budget;

/**
 * @deprecated Use {@link ArrivalsPrecheck}.
 */
@Deprecated
public final class ArrivalsOutlook extends ArrivalsPrecheck {
  private ArrivalsOutlook() {}
}
