package dev.faultline.program.system;

import dev.faultline.check.FactCoverageGoal;
import dev.faultline.check.Sometimes;
import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.program.wire.AssertionKind;
import dev.faultline.program.wire.GuestAssertion;
import dev.faultline.trace.CoverageGoalFact;
import dev.faultline.trace.ScenarioDefinedFact;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The coverage goals and facts that stand for a system's assertions.
 *
 * @param catalog the assertions on its class paths
 * @param ignored the setting {@code ignoredAssertions}
 */
record AssertionGoals(List<GuestAssertion> catalog, List<String> ignored) {

  /** A {@code sometimes} was true, or a {@code reachable} was reached. */
  record AssertionReached(String name) implements ScenarioDefinedFact, CoverageGoalFact {
    @Override
    public String goal() {
      return name;
    }

    @Override
    public boolean isRequired() {
      return true;
    }

    @Override
    public boolean isReached() {
      return true;
    }

    @Override
    public String describe() {
      return "reached '" + name + "'";
    }
  }

  /** A process has declared any other assertion, or evaluated it for the first time. */
  record AssertionNoted(AssertionKind kind, String message, boolean isReached)
      implements CoverageGoalFact {
    @Override
    public String goal() {
      return kind.isGoal() ? message : "evaluated: " + message;
    }

    @Override
    public boolean isRequired() {
      return kind != AssertionKind.ALWAYS_OR_UNREACHABLE;
    }

    @Override
    public String describe() {
      return (isReached ? "evaluated the assertion '" : "has not yet reached '") + message + "'";
    }
  }

  /** Returns the fact for an assertion; none for one that should never be reached. */
  static Optional<CoverageGoalFact> fact(GuestAssertion assertion, boolean isReached) {
    if (assertion.kind() == AssertionKind.UNREACHABLE) {
      return Optional.empty();
    }
    return Optional.of(
        assertion.kind().isGoal() && isReached
            ? new AssertionReached(assertion.message())
            : new AssertionNoted(assertion.kind(), assertion.message(), isReached));
  }

  List<Sometimes> goals() {
    SortedMap<String, Boolean> isRequired = new TreeMap<>();
    active()
        .flatMap(assertion -> fact(assertion, false).stream())
        .forEach(fact -> isRequired.merge(fact.goal(), fact.isRequired(), Boolean::logicalOr));
    return isRequired.keySet().stream()
        .<Sometimes>map(name ->
            new FactCoverageGoal<>(
                name,
                isRequired.getOrDefault(name, false),
                CoverageGoalFact.class,
                fact -> fact.isReached() && fact.goal().equals(name)))
        .toList();
  }

  List<String> factNames() {
    return active()
        .filter(assertion -> assertion.kind().isGoal())
        .map(GuestAssertion::message)
        .distinct()
        .sorted()
        .toList();
  }

  private Stream<GuestAssertion> active() {
    return catalog.stream().filter(assertion -> !assertion.matches(ignored));
  }

  List<Diagnostic> diagnose() {
    List<Diagnostic> found = new ArrayList<>();
    for (String prefix : ignored) {
      if (catalog.stream().noneMatch(each -> each.matches(List.of(prefix)))) {
        found.add(
            CommonDiagnostics.SETTING_NO_EFFECT
                .of(
                    "ignoredAssertions: no constant message or class of an assertion begins with '"
                        + prefix
                        + "'")
                .withSubject("ignoredAssertions"));
      }
    }
    return found;
  }
}
