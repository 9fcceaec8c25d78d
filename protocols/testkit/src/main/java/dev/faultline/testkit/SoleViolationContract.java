package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Violation;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each invariant of a system has a sequence of facts that it alone rejects, so none of them can
 * stop working unnoticed behind another.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SoleViolationContract {
  /**
   * A sequence of facts that violates one invariant.
   *
   * @param invariant its name without the protocol's
   * @param says a part of the violation's message
   * @param implying the invariants that logically imply this one, and so must object too
   */
  public record Case(
      String invariant, String says, Consumer<AllInvariantsHarness> facts, List<String> implying) {
    public Case(String invariant, String says, Consumer<AllInvariantsHarness> facts) {
      this(invariant, says, facts, List.of());
    }

    @Override
    public String toString() {
      return invariant + ": " + says;
    }
  }

  protected abstract String protocol();

  /** Returns new invariants, all that the deployment has. */
  protected abstract List<Invariant> invariants();

  protected abstract List<Case> cases();

  @ParameterizedTest
  @MethodSource("cases")
  void exactlyOneInvariantObjects(Case sequence) {
    assertSoleViolation(invariants(), sequence);
  }

  @Test
  void everyInvariantOfTheDeploymentHasACase() {
    assertThat(invariants()).map(Invariant::name).hasSameElementsAs(namesWithCases());
  }

  protected final List<String> namesWithCases() {
    return cases().stream().map(each -> protocol() + "/" + each.invariant()).toList();
  }

  protected final void assertSoleViolation(List<Invariant> invariants, Case sequence) {
    AllInvariantsHarness run = new AllInvariantsHarness(invariants);
    sequence.facts().accept(run);
    List<Violation> violations = run.violationsAtRest();

    String name = protocol() + "/" + sequence.invariant();
    Stream<String> implying = sequence.implying().stream().map(each -> protocol() + "/" + each);

    assertThat(violations)
        .map(Violation::check)
        .hasSameElementsAs(Stream.concat(Stream.of(name), implying).toList());
    Violation first =
        violations.stream().filter(each -> each.check().equals(name)).findFirst().orElseThrow();
    assertThat(first.message()).contains(sequence.says());
    assertThat(first.evidence()).map(Sighting::event).isNotEmpty().isSorted();
  }

  /** Returns the names, without the protocol's, of the invariants that have a property. */
  protected final List<String> those(Predicate<Invariant> property) {
    return invariants().stream()
        .filter(property)
        .map(each -> each.name().substring(protocol().length() + 1))
        .toList();
  }

  /** Asserts what a fact of {@code n2} says in the explanation of an invariant's violation. */
  protected final void assertClaim(String invariant, Fact fact, String subject, String value) {
    FactAssertion claim =
        invariants().stream()
            .filter(each -> each.name().endsWith("/" + invariant))
            .findFirst()
            .flatMap(named -> named.claim(fact, NodeId.of("n2")))
            .orElseThrow();

    assertThat(claim.subject()).endsWith(subject);
    assertThat(claim.value()).isEqualTo(value);
  }
}
