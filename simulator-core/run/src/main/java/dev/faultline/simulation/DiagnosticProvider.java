package dev.faultline.simulation;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import java.util.List;
import java.util.function.Predicate;
import org.apiguardian.api.API;

/**
 * A {@link Deployment} that reports diagnostics of its {@linkplain Protocol#diagnosticTypes own
 * types}.
 */
@API(status = API.Status.STABLE)
public interface DiagnosticProvider {
  /**
   * Returns what is known before a run.
   *
   * @param isDefault whether the user left the setting with this path in {@code system.config} at
   *     its default. It is false for all of them if Faultline generated or stored the scenario
   */
  default List<Diagnostic> diagnose(RunSettings run, Predicate<String> isDefault) {
    return List.of();
  }

  /** Creates new collectors for a run whose warm-up and fault phase end at these times. */
  default List<DiagnosticCollector> diagnosticCollectors(long warmUpNanos, long durationNanos) {
    return List.of();
  }
}
