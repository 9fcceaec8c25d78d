package dev.faultline.diagnostic;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The diagnostics of a scenario, a run or several runs, and how the scenario treats them.
 *
 * @param all each once, including those that are ignored
 */
public record Diagnostics(List<Diagnostic> all, DiagnosticPolicy policy) {
  public static final Diagnostics NONE = new Diagnostics(List.of(), DiagnosticPolicy.DEFAULT);

  public Diagnostics {
    all = all.stream().distinct().toList();
  }

  /** Applies a function that hides secrets to every text of each diagnostic. */
  public static List<Diagnostic> redacted(List<Diagnostic> found, UnaryOperator<String> redaction) {
    return found.stream()
        .map(each ->
            new Diagnostic(
                each.id(),
                each.kind(),
                redaction.apply(each.subject()),
                redaction.apply(each.text()),
                each.remedy().map(redaction)))
        .toList();
  }

  /** Returns a copy with more diagnostics at the end. */
  public Diagnostics and(List<Diagnostic> more) {
    return new Diagnostics(Stream.concat(all.stream(), more.stream()).toList(), policy);
  }

  public List<Diagnostic> with(Severity severity) {
    return all.stream().filter(each -> policy.severity(each) == severity).toList();
  }

  public boolean hasErrors() {
    return !with(Severity.ERROR).isEmpty();
  }

  /** Returns a copy without some diagnostics, unless they are errors. */
  public Diagnostics except(Predicate<Diagnostic> isOmitted) {
    return new Diagnostics(
        all.stream()
            .filter(each -> policy.severity(each) == Severity.ERROR || !isOmitted.test(each))
            .toList(),
        policy);
  }

  /** Returns the sentences of these types, for a JSON field that is older than their ids. */
  public List<String> sentences(DiagnosticType... types) {
    return all.stream()
        .filter(each -> Stream.of(types).anyMatch(type -> type.matches(each)))
        .map(Diagnostic::sentence)
        .toList();
  }

  /** Returns a line for each one that is not ignored: {@code warning: TEXT [ID]}. */
  public List<String> lines() {
    return all.stream()
        .filter(each -> policy.severity(each) != Severity.IGNORED)
        .map(each -> policy.severity(each).word() + ": " + each)
        .toList();
  }
}
