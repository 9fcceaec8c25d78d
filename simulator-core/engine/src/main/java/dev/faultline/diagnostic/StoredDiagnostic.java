package dev.faultline.diagnostic;

import java.util.Locale;
import java.util.Optional;

/** A {@link Diagnostic} as JSON files have it. */
public record StoredDiagnostic(
    String id, String kind, String subject, String text, Optional<String> remedy) {
  public static StoredDiagnostic of(Diagnostic diagnostic) {
    return new StoredDiagnostic(
        diagnostic.id(),
        word(diagnostic.kind()),
        diagnostic.subject(),
        diagnostic.text(),
        diagnostic.remedy());
  }

  /** Returns the name of a kind in files and in the manual: {@code no-effect}. */
  public static String word(Diagnostic.Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns the diagnostic.
   *
   * @throws IllegalArgumentException if its id or kind is malformed
   */
  public Diagnostic restore() {
    Diagnostic.Kind named =
        Diagnostic.Kind.valueOf(kind.toUpperCase(Locale.ROOT).replace('-', '_'));
    Diagnostic restored = new DiagnosticType(id, named, "").of(text).withSubject(subject);
    return remedy.map(restored::withRemedy).orElse(restored);
  }
}
