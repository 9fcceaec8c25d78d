package dev.faultline.servicelevel;

import dev.faultline.fault.FaultSpan;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Simulates the seed of a run again with fewer faults, to tell what the others caused. */
public interface Reruns {
  ServiceLevels withoutFaults();

  /**
   * How a run began to serve.
   *
   * @param drained when all operations had ended that were scheduled until the first success
   */
  record FirstService(long firstSuccess, long drained) {
    public static final FirstService UNKNOWN = new FirstService(0, 0);
  }

  /** Returns how the run without faults began. Times beyond the limit may be given as that. */
  default FirstService firstServiceWithoutFaults(long limit) {
    OperationTable table = withoutFaults().table();
    long first = table.firstSuccess();
    return first == OperationTable.NEVER
        ? FirstService.UNKNOWN
        : new FirstService(
            first,
            IntStream.range(0, table.rowAt(first)).mapToLong(table::ended).max().orElse(first));
  }

  /**
   * Returns the run with only the faults injected before one; empty if that is not possible.
   *
   * @param baseline the result of {@link #withoutFaults}
   */
  default Optional<ServiceLevels> withFaultsBefore(FaultSpan fault, ServiceLevels baseline) {
    return Optional.empty();
  }

  /** Returns how many writes such a run loses, its recovery phase included; empty if unknown. */
  default OptionalLong writesLostWithFaultsBefore(FaultSpan fault) {
    return OptionalLong.empty();
  }
}
