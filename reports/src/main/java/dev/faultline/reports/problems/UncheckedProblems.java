package dev.faultline.reports.problems;

import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The unchecked problems of a run, worded for the terminal and the report page.
 *
 * @param all the most serious first
 * @param invariants the checks that the scenario lists, if none of them is a gate
 * @param checksHistory whether the scenario's checks include a consistency model
 */
public record UncheckedProblems(
    List<UncheckedProblem> all, Optional<List<String>> invariants, boolean checksHistory) {
  public static final UncheckedProblems NONE =
      new UncheckedProblems(List.of(), Optional.empty(), false);

  /** How many problems the {@link #headline} names. */
  public static final int IN_HEADLINE = 3;

  public UncheckedProblems {
    all = List.copyOf(all);
  }

  public boolean isEmpty() {
    return all.isEmpty();
  }

  /** Returns the clause that follows the verdict. */
  public String headline() {
    String shown =
        all.stream()
            .limit(IN_HEADLINE)
            .map(UncheckedProblem::summary)
            .collect(Collectors.joining(", "));
    int more = all.size() - IN_HEADLINE;
    return shown + (more > 0 ? ", and " + NumberFormats.count(more, "more problem") : "") + scope();
  }

  private String scope() {
    if (gates().isEmpty()) {
      return "";
    }
    return invariants.isPresent() && !checksHistory
        ? "; only invariants were checked"
        : "; no gate covers this";
  }

  /** Returns the sentence that introduces {@link #yaml}. */
  public String instruction() {
    return "to fail such a run, "
        + (invariants.isPresent() ? "give the scenario these checks:" : "add to checks:");
  }

  /**
   * Returns the lines to paste; none if no gate applies. A scenario without gates may have no list
   * of checks, so it gets the whole list.
   */
  public List<String> yaml() {
    if (gates().isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(invariants.isPresent() ? List.of("checks:") : List.of());
    Stream.concat(invariants.orElse(List.of()).stream(), gates().stream())
        .forEach(check -> lines.add("  - " + check));
    return lines;
  }

  /** Returns the same as {@link #yaml} in one line, if that is a whole list of checks. */
  public Optional<String> yamlInOneLine() {
    return invariants.map(names ->
        Stream.concat(names.stream(), gates().stream())
            .collect(Collectors.joining(", ", "checks: [", "]")));
  }

  private List<String> gates() {
    return all.stream().flatMap(problem -> problem.gate().stream()).toList();
  }
}
