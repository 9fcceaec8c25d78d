package dev.faultline.simulation;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.values.BuiltInCode;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Calls the {@link DiagnosticProvider} of a system, whose code may be the user's. */
public final class DiagnosticLookup {
  private DiagnosticLookup() {}

  public static List<Diagnostic> beforeRun(
      Deployment<?> system, RunSettings run, Predicate<String> isDefault) {
    return call(system, "diagnose", provider -> diagnose(provider, run, isDefault));
  }

  /** No run follows on this deployment, so an exception would not become a violation. */
  private static List<Diagnostic> diagnose(
      DiagnosticProvider provider, RunSettings run, Predicate<String> isDefault) {
    try {
      return List.copyOf(provider.diagnose(run, isDefault));
    } catch (RuntimeException | AssertionError | LinkageError thrown) {
      if (BuiltInCode.includes(provider)) {
        throw thrown;
      }
      return List.of(
          CommonDiagnostics.COLLECTOR_FAILED.of(
              provider.getClass().getSimpleName() + ".diagnose() threw " + thrown));
    }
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
