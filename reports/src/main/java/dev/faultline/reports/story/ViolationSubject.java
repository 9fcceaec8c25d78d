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

/** What a violation is about, such as a log entry or a lock, and the facts that concern it. */
final class ViolationSubject {
  /** The most facts to show; more would only clutter the diagram. */
  private static final int MAX_FACTS = 40;

  private final Optional<Invariant> rule;
  private final Violation violation;

  /**
   * The names of the things that the violation is about. There is usually one; there are two if an
   * invariant relates, say, a log entry and an election.
   */
  private final List<String> names;

  /** The values that the facts cited by the violation give for its subject. */
  private final List<String> disputed;

  ViolationSubject(Account account, Violation violation) {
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

  /**
   * Returns whether a fact gives a value that is not part of the conflict, such as a third holder
   * of a lock.
   */
  boolean hasUndisputedValue(Reported fact) {
    return names.size() == 1
        && disputed.size() > 1
        && value(fact).filter(disputed::contains).isEmpty();
  }

  /**
   * Returns the name of what the violation is about, such as {@code "entry 15"}; empty if the
   * invariant names nothing, or several things.
   */
  String name() {
    return names.size() == 1 ? names.getFirst() : "";
  }

  /**
   * Returns the value that a fact gives for the violation's subject; empty if the fact is about
   * something else. If there are several subjects, returns the name of the one that the fact is
   * about.
   */
  Optional<String> value(Reported fact) {
    return claim(fact.fact(), fact.node())
        .filter(claim -> names.contains(claim.subject()))
        .map(claim -> names.size() == 1 ? claim.value() : claim.subject());
  }

  private Optional<Claim> claim(Fact fact, NodeId node) {
    return rule.flatMap(known -> claim(known, fact, node));
  }

  /**
   * Returns the subject and value that an invariant reads from a fact. Returns empty if the
   * invariant throws, so that a bug in a user's invariant does not suppress the explanation.
   */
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

  /**
   * Returns the facts that the violation cites, and other facts about the same subject. If there
   * are too many others, it keeps each node's first fact for each value, and the most recent facts.
   */
  List<Reported> facts(List<Reported> all) {
    List<Reported> about =
        all.stream().filter(fact -> isEvidence(fact) || value(fact).isPresent()).toList();
    if (about.size() > MAX_FACTS) {
      about = about.stream().filter(fact -> isEvidence(fact) || !hasUndisputedValue(fact)).toList();
    }
    if (about.size() <= MAX_FACTS) {
      return about;
    }
    Set<First> seen = new HashSet<>();
    List<Reported> kept = new ArrayList<>();
    for (int i = 0; i < about.size(); i++) {
      Reported fact = about.get(i);
      boolean isFirst = seen.size() < MAX_FACTS && seen.add(new First(fact.node(), value(fact)));
      if (isFirst || isEvidence(fact) || i >= about.size() - MAX_FACTS / 2) {
        kept.add(fact);
      }
    }
    return kept;
  }

  private record First(NodeId node, Optional<String> value) {}
}
