package dev.faultline.diagnostic;

import dev.faultline.values.About;
import dev.faultline.values.Sections;
import java.util.List;
import java.util.stream.Stream;

/** The section {@code diagnostics} of a scenario. An id takes precedence over its group. */
@About("Hides warnings and notes, or makes them errors, by their ids or groups such as kafka.")
public record DiagnosticPolicy(
    @About("These are not shown.") List<String> ignore,
    @About("With one of these, the scenario does not end as expected.") List<String> error) {
  public static final String KEY = "diagnostics";
  public static final DiagnosticPolicy DEFAULT = new DiagnosticPolicy(List.of(), List.of());

  public DiagnosticPolicy {
    ignore = List.copyOf(ignore);
    error = List.copyOf(error);
    for (String id : error) {
      if (ignore.contains(id)) {
        throw new IllegalArgumentException("error: " + id + " is also listed under 'ignore'");
      }
    }
  }

  /** Returns the policy among the sections of a scenario. */
  public static DiagnosticPolicy in(Sections sections) {
    return sections.get(DiagnosticPolicy.class).orElse(DEFAULT);
  }

  /** Returns the part of an id before its slash. */
  public static String group(String id) {
    return id.substring(0, id.indexOf('/'));
  }

  /** Returns a copy that also ignores this diagnostic. */
  public DiagnosticPolicy ignoring(String id) {
    return new DiagnosticPolicy(
        Stream.concat(ignore.stream(), Stream.of(id)).distinct().toList(),
        error.stream().filter(each -> !each.equals(id)).toList());
  }

  /** Returns a copy of a scenario's sections in which no diagnostic is an error. */
  public static Sections withoutErrors(Sections sections) {
    List<String> ignored = in(sections).ignore();
    return ignored.isEmpty()
        ? sections.without(DiagnosticPolicy.class)
        : sections.with(new DiagnosticPolicy(ignored, List.of()));
  }

  public Severity severity(Diagnostic diagnostic) {
    // A proven failure must not pass because its group is ignored for another id.
    if (CommonDiagnostics.OWN_SEED_FAILS.matches(diagnostic) && !ignore.contains(diagnostic.id())) {
      return Severity.ERROR;
    }
    for (String name : List.of(diagnostic.id(), group(diagnostic.id()))) {
      if (error.contains(name)) {
        return Severity.ERROR;
      }
      if (ignore.contains(name)) {
        return Severity.IGNORED;
      }
    }
    // A missing diagnostic may be one of the errors.
    if (!error.isEmpty() && CommonDiagnostics.COLLECTOR_FAILED.matches(diagnostic)) {
      return Severity.ERROR;
    }
    return diagnostic.kind() == Diagnostic.Kind.EXPLANATION ? Severity.NOTE : Severity.WARNING;
  }
}
