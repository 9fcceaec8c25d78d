package dev.faultline.campaign.shrink;

/**
 * @deprecated Use {@link CpuTimeClock}.
 */
@Deprecated
public final class ProcessorTime extends CpuTimeClock {
  private ProcessorTime() {}
}
