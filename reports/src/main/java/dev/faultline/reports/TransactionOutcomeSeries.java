package dev.faultline.reports;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.ClassCounts;
import dev.faultline.history.OperationClass;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.ClientStatistics;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Counts the outcomes of business transactions, by the window in which they were scheduled. */
public final class TransactionOutcomeSeries {
  private TransactionOutcomeSeries() {}

  /**
   * The number of business transactions with one outcome, per time window.
   *
   * @param key the key of a {@link BusinessOutcome}, or {@code unanswered}
   * @param counts one per availability window
   */
  public record Curve(String key, String label, List<Long> counts) {
    public long total() {
      return counts.stream().mapToLong(Long::longValue).sum();
    }
  }

  /** Returns the outcomes that occurred; empty for a service without business outcomes. */
  public static List<Curve> of(ClientStatistics traffic) {
    return of(traffic, traffic.availability().perWindow());
  }

  /**
   * Like {@link #of(ClientStatistics)}, for a caller that has the counts of each availability
   * window.
   */
  public static List<Curve> of(ClientStatistics traffic, List<Availability.Counts> counts) {
    List<Map<BusinessOutcome, Long>> windows = traffic.businessPerWindow();
    if (windows.stream().allMatch(Map::isEmpty)) {
      return List.of();
    }
    List<Curve> curves = new ArrayList<>();
    for (BusinessOutcome outcome : BusinessOutcome.values()) {
      curves.add(
          new Curve(
              outcome.key(),
              outcome.label(),
              each(windows.size(), i -> windows.get(i).getOrDefault(outcome, 0L))));
    }
    // Without this curve, a period without responses would look like one without orders.
    curves.add(
        new Curve(
            "unanswered",
            withoutOutcome(traffic.classes()),
            each(
                windows.size(),
                i ->
                    counts.get(i).due()
                        - counts.get(i).succeeded()
                        - windows.get(i).getOrDefault(BusinessOutcome.COMPENSATED, 0L)
                        - windows.get(i).getOrDefault(BusinessOutcome.SET_ASIDE, 0L))));
    return curves.stream().filter(curve -> curve.total() > 0).toList();
  }

  /** Labels the transactions that got no business outcome: {@code timed out or never started}. */
  private static String withoutOutcome(ClassCounts counts) {
    String classes =
        Arrays.stream(OperationClass.values())
            .filter(type ->
                type != OperationClass.SUCCEEDED
                    && counts.counted(type) > withOutcome(type, counts))
            .map(OperationClass::label)
            .collect(Collectors.joining(" or "));
    if (classes.isEmpty()) {
      return "no outcome";
    }
    // Compensated orders also count as timed out, and those set aside as failed.
    boolean isAmbiguous =
        counts.of(BusinessOutcome.COMPENSATED) + counts.of(BusinessOutcome.SET_ASIDE) > 0;
    return isAmbiguous ? classes + " without an outcome" : classes;
  }

  private static long withOutcome(OperationClass type, ClassCounts counts) {
    return switch (type) {
      case TIMED_OUT -> counts.of(BusinessOutcome.COMPENSATED);
      case FAILED -> counts.of(BusinessOutcome.SET_ASIDE);
      default -> 0;
    };
  }

  private static List<Long> each(int windows, IntToLongFunction count) {
    return IntStream.range(0, windows).mapToLong(count).boxed().toList();
  }
}
