package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** A test harness that feeds facts to an invariant and collects its violations. */
public final class InvariantHarness implements Verdicts {
  /** Invariants whose evidence need not name a subject; each documents the reason. */
  private static final Set<String> WITHOUT_SUBJECT =
      Set.of("raft/leader-completeness", "multi-paxos/reads-current");

  private final Invariant invariant;
  private final List<String> messages = new ArrayList<>();
  private List<Fact> evidence = List.of();
  private List<Optional<String>> subjects = List.of();
  private Sighting current;
  private long events;

  public InvariantHarness(Invariant invariant) {
    this.invariant = invariant;
  }

  /** Feeds a node's facts to the invariant, which must observe their classes. */
  public InvariantHarness sees(String node, Fact... facts) {
    for (Fact fact : facts) {
      assertThat(invariant.observes()).contains(fact.getClass());
      events++;
      current = new Sighting(fact, NodeId.of(node), events * 1_000, events);
      invariant.on(fact, NodeId.of(node), this);
    }
    return this;
  }

  /** Runs the invariant's check of the quiescent state. */
  public InvariantHarness atRest() {
    invariant.atRest(this);
    return this;
  }

  /** Asserts a single violation with this evidence, whose claims must have one common subject. */
  public void finds(String message, Fact... because) {
    assertThat(messages).containsExactly(message);
    assertThat(evidence).containsExactly(because);
    if (!WITHOUT_SUBJECT.contains(invariant.name())) {
      assertThat(subjects).hasSize(1).allMatch(Optional::isPresent);
    }
  }

  public void findsNothing() {
    assertThat(messages).isEmpty();
  }

  @Override
  public Sighting sighting() {
    return current;
  }

  @Override
  public void violated(List<Sighting> sightings, String format, Object... args) {
    messages.add(String.format(Locale.ROOT, format, args));
    evidence = sightings.stream().map(Sighting::fact).toList();
    subjects =
        sightings.stream()
            .map(seen -> invariant.claim(seen.fact(), seen.node()).map(FactAssertion::subject))
            .distinct()
            .toList();
  }
}
