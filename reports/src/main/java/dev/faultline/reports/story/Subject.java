package dev.faultline.reports.story;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.Violation;
import dev.faultline.trace.Fact;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** What a violation is about, and the facts that say something of it. */
final class Subject {
  /** More facts about one thing fill a picture without making it clearer. */
  private static final int MOST = 40;

  private final Optional<Invariant> rule;
  private final Violation violation;

  /** Usually one; an entry and an election, for a rule that ties two things together. */
  private final List<String> names;

  /** What the evidence says of the subject. */
  private final List<String> disputed;

  Subject(Account account, Violation violation) {
    this.rule = account.rule(violation.check());
    this.violation = violation;
    this.names =
        violation.evidence().stream()
            .flatMap(seen -> claim(seen.fact(), seen.node()).stream())
            .map(Claim::subject)
            .distinct()
            .toList();
    this.disputed =
        violation.evidence().stream()
            .flatMap(seen -> claim(seen.fact(), seen.node()).stream())
            .map(Claim::value)
            .distinct()
            .toList();
  }

  /** Where the evidence has two values, such as two holders of a lock, a third one matters less. */
  boolean isOfThirdParty(Reported fact) {
    return names.size() == 1
        && disputed.size() > 1
        && value(fact).filter(disputed::contains).isEmpty();
  }

  /** {@code "entry 15"}; empty when the rule does not say, or is about several things. */
  String name() {
    return names.size() == 1 ? names.getFirst() : "";
  }

  /** What a fact says of the subject, if it does; among several subjects, which one. */
  Optional<String> value(Reported fact) {
    return claim(fact.fact(), fact.node())
        .filter(claim -> names.contains(claim.subject()))
        .map(claim -> names.size() == 1 ? claim.value() : claim.subject());
  }

  private Optional<Claim> claim(Fact fact, NodeId node) {
    return rule.flatMap(known -> claim(known, fact, node));
  }

  /** What a rule of the user's does wrong here is no reason to tell nothing. */
  static Optional<Claim> claim(Invariant rule, Fact fact, NodeId node) {
    try {
      return Objects.requireNonNull(rule.claim(fact, node));
    } catch (RuntimeException thrown) {
      return Optional.empty();
    }
  }

  boolean isEvidence(Reported fact) {
    return violation.evidence().stream()
        .anyMatch(seen ->
            seen.event() == fact.event()
                && seen.node().equals(fact.node())
                && seen.fact().equals(fact.fact()));
  }

  /** The evidence, and the facts about the subject that a reader needs: first and last ones. */
  List<Reported> facts(List<Reported> all) {
    List<Reported> about =
        all.stream().filter(fact -> isEvidence(fact) || value(fact).isPresent()).toList();
    if (about.size() > MOST) {
      about = about.stream().filter(fact -> isEvidence(fact) || !isOfThirdParty(fact)).toList();
    }
    if (about.size() <= MOST) {
      return about;
    }
    Set<First> seen = new HashSet<>();
    List<Reported> kept = new ArrayList<>();
    for (int i = 0; i < about.size(); i++) {
      Reported fact = about.get(i);
      boolean isFirst = seen.size() < MOST && seen.add(new First(fact.node(), value(fact)));
      if (isFirst || isEvidence(fact) || i >= about.size() - MOST / 2) {
        kept.add(fact);
      }
    }
    return kept;
  }

  private record First(NodeId node, Optional<String> value) {}
}
