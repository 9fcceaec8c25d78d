package dev.faultline.protocols.services.config;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.protocols.services.ServicesDiagnostics;
import dev.faultline.values.About;
import java.util.List;
import java.util.Optional;

/** The section {@code imported} of a scenario. It changes no run. */
@About("What faultline import could not put into a scenario of the protocol services.")
public record ImportedSection(
    @About("The parts that can change a result, the most important first; each run names them.")
        List<String> leftOut) {
  public static final String KEY = "imported";

  private static final int MAX_NAMED = 3;

  public ImportedSection {
    leftOut = List.copyOf(leftOut);
  }

  /** Returns a warning that names the first few items, if there are any. */
  public Optional<Diagnostic> diagnostic() {
    if (leftOut.isEmpty()) {
      return Optional.empty();
    }
    List<String> named = leftOut.stream().limit(MAX_NAMED).toList();
    int others = leftOut.size() - named.size();
    return Optional.of(
        ServicesDiagnostics.NOT_IMPORTED.of(
            "the real system can behave differently, because the import left out "
                + String.join("; ", named)
                + (others == 0 ? "" : "; and " + others + " more in imported.leftOut")));
  }
}
