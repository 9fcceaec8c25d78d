package dev.faultline.scenario.budget;

/**
 * @deprecated Use {@link ArrivalTimesPrecheck}.
 */
@Deprecated
public final class ArrivalsOutlook extends ArrivalTimesPrecheck {
  private ArrivalsOutlook() {}
}
