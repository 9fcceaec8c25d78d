package dev.faultline.reports.story;

/**
 * @deprecated Use {@link FaultStartEventFinder}.
 */
@Deprecated
public final class FaultEvents extends FaultStartEventFinder {
  private FaultEvents() {}
}
