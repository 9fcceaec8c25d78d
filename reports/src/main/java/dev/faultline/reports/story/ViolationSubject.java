package dev.faultline.reports.story;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a violation is about, such as a log entry or a lock, and the facts that concern it. */
final class ViolationSubject {
  /** The most facts to show; more would only clutter the diagram. */
  private static final int MAX_FACTS = 40;

  private final Optional<Invariant> rule;
  private final List<Sighting> evidence;

  /** What the violation is about: usually one thing, or two, such as an entry and an election. */
  private final List<String> names;

  /** The conflicting values in the violation's evidence, such as two terms for one log entry. */
  private final List<String> disputed;

  ViolationSubject(ExplanationInput account, Violation violation) {
    this.rule = account.rule(violation.check());
    List<FactAssertion> claims =
        violation.evidence().stream()
            .flatMap(seen -> claim(seen.fact(), seen.node()).stream())
            .toList();
    this.names = claims.stream().map(FactAssertion::subject).distinct().toList();
    this.disputed = claims.stream().map(FactAssertion::value).distinct().toList();
    this.evidence =
        claims.isEmpty()
            ? ConflictingFactFinder.evidence(violation, account.recording().facts())
            : violation.evidence();
  }

  /** Returns the conflicting facts, which may be more than the invariant has cited. */
  List<Sighting> evidence() {
    return evidence;
  }

  /** Returns whether a fact gives a value outside the conflict, such as a third lock holder. */
  boolean hasUndisputedValue(Reported fact) {
    return names.size() == 1
        && disputed.size() > 1
        && value(fact).filter(disputed::contains).isEmpty();
  }

  /** Returns whether the invariant's claims say what the violation is about. */
  boolean isNamed() {
    return !names.isEmpty();
  }

  /** Returns what was violated, such as {@code "entry 15"}; empty unless it is one thing. */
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

  /**
   * Returns whether an event can concern only this subject: its facts have begun, and every other
   * subject either had its last fact before they began, or has its first after the event. A later
   * last fact does not show that a subject has ended, because the violation stops the run.
   */
  boolean isOnlyOneActiveAt(long event, List<Reported> all) {
    Set<String> active = subjects(all.stream().filter(fact -> fact.event() <= event));
    active.retainAll(subjects(all.stream().dropWhile(fact -> value(fact).isEmpty())));
    return active.equals(new HashSet<>(names));
  }

  private Set<String> subjects(Stream<Reported> facts) {
    return facts
        .flatMap(fact -> claim(fact.fact(), fact.node()).stream())
        .map(FactAssertion::subject)
        .collect(Collectors.toCollection(HashSet::new));
  }

  private Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return rule.flatMap(known -> claim(known, fact, node));
  }

  /**
   * Returns an invariant's {@link FactAssertion} for a fact; empty if the invariant (user code)
   * throws.
   */
  static Optional<FactAssertion> claim(Invariant rule, Fact fact, NodeId node) {
    try {
      return Objects.requireNonNull(rule.claim(fact, node));
    } catch (RuntimeException thrown) {
      return Optional.empty();
    }
  }

  boolean isEvidence(Reported fact) {
    return evidence.stream()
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
