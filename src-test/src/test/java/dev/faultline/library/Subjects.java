package dev.faultline.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What the story of a violation is told by: its facts say something of one thing. */
final class Subjects {
  /** Their facts have no subject in common; each rule says why. */
  private static final Set<String> APART = Set.of("raft/leader-completeness");

  private Subjects() {}

  /** Facts that are no evidence, as of a slow answer, need no subject. */
  static void assertShared(List<Invariant> rules, Violation violation) {
    for (Invariant rule : rules) {
      if (rule.name().equals(violation.check())) {
        List<Optional<FactAssertion>> claims =
            violation.evidence().stream()
                .map(seen -> rule.claim(seen.fact(), seen.node()))
                .toList();
        assertThat(claims).as(violation.message()).isNotEmpty().allMatch(Optional::isPresent);
        if (!APART.contains(rule.name())) {
          assertThat(
                  claims.stream().flatMap(Optional::stream).map(FactAssertion::subject).distinct())
              .as(violation.message())
              .hasSize(1);
        }
      }
    }
  }
}
