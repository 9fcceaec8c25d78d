package dev.faultline.fault;

/** Gives the record of a fault the marks that otherwise only the injector sets. */
public final class MarkedFaultSpans {
  private MarkedFaultSpans() {}

  public static FaultSpan idle(FaultSpan fault) {
    return with(fault, fault.settled(), true);
  }

  public static FaultSpan settledAt(long nanos, FaultSpan fault) {
    return with(fault, nanos, fault.isIdle());
  }

  private static FaultSpan with(FaultSpan fault, long settled, boolean isIdle) {
    return new FaultSpan(
        fault.id(),
        fault.kind(),
        fault.label(),
        fault.nodes(),
        fault.from(),
        fault.to(),
        fault.skipped(),
        fault.spent(),
        fault.affected(),
        fault.extent(),
        settled,
        isIdle,
        fault.failedCommand());
  }
}
