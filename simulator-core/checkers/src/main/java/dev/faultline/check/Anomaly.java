package dev.faultline.check;

import dev.faultline.history.Operation;
import java.util.List;
import java.util.Optional;

/**
 * A consistency anomaly: how an inconsistent history appears to clients.
 *
 * @param headline its usual name and what clients saw, without times: {@code "Stale read: c2 read
 *     v5, then nothing"}
 * @param offender the operation whose result does not fit
 * @param operations the operations that show the anomaly, including the offender
 * @param report the findings, if a {@link HistoryChecker} found it
 */
public record Anomaly(
    String headline,
    Operation offender,
    List<Operation> operations,
    Optional<HistoryReport> report) {
  public Anomaly {
    operations = List.copyOf(operations);
  }

  /** Creates an anomaly without a report. */
  public Anomaly(String headline, Operation offender, List<Operation> operations) {
    this(headline, offender, operations, Optional.empty());
  }
}
