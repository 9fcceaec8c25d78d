package dev.faultline.diagnostic;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * A warning or note about a scenario or its run. It never changes a verdict or a fingerprint.
 * {@link DiagnosticType#of} creates it.
 */
@API(status = API.Status.STABLE)
public final class Diagnostic {
  /** Why a reader needs to know. All kinds but {@link #EXPLANATION} are shown as warnings. */
  @API(status = API.Status.STABLE)
  public enum Kind {
    /** Something that the scenario states does not take effect. */
    NO_EFFECT,
    /** The scenario is outside what the system assumes, such as its fault budget. */
    ASSUMPTION_EXCEEDED,
    /** The real system would behave differently from its model. */
    DIFFERENCE,
    /** A figure or a pass proves less than it seems to. */
    WEAK_EVIDENCE,
    /** Something went wrong that no check covers. */
    UNCHECKED_PROBLEM,
    /** It explains a result, or how an input was read. */
    EXPLANATION
  }

  private final String id;
  private final Kind kind;
  private final String subject;
  private final String text;
  private final Optional<String> remedy;

  Diagnostic(String id, Kind kind, String subject, String text, Optional<String> remedy) {
    this.id = id;
    this.kind = kind;
    this.subject = Objects.requireNonNull(subject, "subject");
    this.text = Objects.requireNonNull(text, "text");
    this.remedy = remedy;
  }

  /**
   * Returns a copy that is about one setting, node or check. Over several runs, diagnostics with
   * the same id and subject are counted as one. The subject is not printed, so the text names it.
   */
  public Diagnostic withSubject(String name) {
    return new Diagnostic(id, kind, name, text, remedy);
  }

  /** Returns a copy with a clause that says what to change: {@code raise workload.timeout}. */
  public Diagnostic withRemedy(String clause) {
    return new Diagnostic(id, kind, subject, text, Optional.of(clause));
  }

  /** Returns a copy with another text. */
  public Diagnostic withText(String other) {
    return new Diagnostic(id, kind, subject, other, remedy);
  }

  /** Returns the id of its type. */
  public String id() {
    return id;
  }

  public Kind kind() {
    return kind;
  }

  /** Returns what it is about; an empty string for the whole run. */
  public String subject() {
    return subject;
  }

  public String text() {
    return text;
  }

  public Optional<String> remedy() {
    return remedy;
  }

  /** Returns the text, followed by the remedy. */
  public String sentence() {
    return text + remedy.map("; "::concat).orElse("");
  }

  private List<Object> content() {
    return List.of(id, kind, subject, text, remedy);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Diagnostic that && content().equals(that.content());
  }

  @Override
  public int hashCode() {
    return Objects.hash(id, subject, text);
  }

  /** Returns the sentence and the id, as the terminal shows them. */
  @Override
  public String toString() {
    return sentence() + " [" + id + "]";
  }
}
