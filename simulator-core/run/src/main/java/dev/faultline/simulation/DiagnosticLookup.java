package dev.faultline.simulation;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Calls the {@link DiagnosticProvider} of a system, whose code may be the user's. */
public final class DiagnosticLookup {
  private DiagnosticLookup() {}

  public static List<Diagnostic> beforeRun(
      Deployment<?> system, RunSettings run, Predicate<String> isDefault) {
    return call(system, "diagnose", provider -> provider.diagnose(run, isDefault));
  }

  static List<DiagnosticCollector> collectors(
      Deployment<?> system, long warmUpNanos, long durationNanos) {
    return call(
        system,
        "diagnosticCollectors",
        provider -> provider.diagnosticCollectors(warmUpNanos, durationNanos));
  }

  private static <T> List<T> call(
      Deployment<?> system, String method, Function<DiagnosticProvider, List<T>> invocation) {
    return GuardedDeployment.call(
        system,
        DiagnosticProvider.class,
        method,
        provider -> List.copyOf(invocation.apply(provider)),
        List.of());
  }
}
