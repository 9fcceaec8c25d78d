package dev.faultline.diagnostic;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/**
 * One reason for a {@link Diagnostic}. Scenarios refer to its id, which must therefore not change.
 */
@API(status = API.Status.STABLE)
public final class DiagnosticType {
  private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]*/[a-z][a-z0-9-]*");

  private final String id;
  private final Diagnostic.Kind kind;
  private final String description;

  /**
   * Declares a type.
   *
   * @param id a group, which is usually the protocol, and a name: {@code kafka/producer-clock}
   * @param description a sentence that says when it is reported
   */
  public DiagnosticType(String id, Diagnostic.Kind kind, String description) {
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException(
          "expected the id of a diagnostic in lower case, such as store/no-backup, got " + id);
    }
    this.id = id;
    this.kind = Objects.requireNonNull(kind, "kind");
    this.description = Objects.requireNonNull(description, "description");
  }

  /** Returns a diagnostic with a text in lower case and without a full stop. */
  public Diagnostic of(String text) {
    return new Diagnostic(id, kind, "", text, Optional.empty());
  }

  /** Returns whether a diagnostic is of this type. */
  public boolean matches(Diagnostic diagnostic) {
    return id.equals(diagnostic.id());
  }

  public String id() {
    return id;
  }

  public Diagnostic.Kind kind() {
    return kind;
  }

  public String description() {
    return description;
  }

  @Override
  public String toString() {
    return id;
  }
}
