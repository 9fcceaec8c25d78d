package dev.faultline.protocols.clocks.causality;

import dev.faultline.check.Claim;
import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.SharedChecker;
import dev.faultline.check.SharedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.clocks.ClockFact.Recovered;
import dev.faultline.protocols.clocks.ClockFact.Rejected;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.trace.Fact;
import dev.faultline.trace.HandlerStarted;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the timestamps of every pair of events against the happened-before relation, in O(servers)
 * per event.
 *
 * <p>The relation is the transitive closure of the edges from an event's two direct predecessors,
 * so a scalar clock that increases along these edges orders all causal pairs. Vectors that count
 * each event's causal past are ordered as these sets are, which is the relation itself.
 */
public final class CausalityChecker implements SharedChecker {
  private static final List<Class<? extends Fact>> OBSERVED =
      List.of(HandlerStarted.class, Stamped.class, Rejected.class, Recovered.class);

  private final CausalHistory history;
  private final long maxOffsetMicros;

  /** What the current fact violates. */
  private final List<Failure> failures = new ArrayList<>();

  private long events;
  private long deliveries;

  private record Failure(ClockProperty property, List<Sighting> evidence, String message) {}

  public CausalityChecker(List<NodeId> servers, long maxOffsetMicros) {
    this(new CausalHistory(servers, CausalHistory.MAX_EVENTS), maxOffsetMicros);
  }

  CausalityChecker(CausalHistory history, long maxOffsetMicros) {
    this.history = history;
    this.maxOffsetMicros = maxOffsetMicros;
  }

  public List<Invariant> invariants() {
    return Stream.of(ClockProperty.values()).<Invariant>map(PropertyInvariant::new).toList();
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return OBSERVED;
  }

  @Override
  public boolean isQuiescent() {
    return true;
  }

  @Override
  public boolean check(Fact fact, NodeId node, Verdicts verdicts) {
    failures.clear();
    Sighting seen = verdicts.sighting();
    CausalEvent event = history.on(fact, node, seen.time());
    if (event != null) {
      events++;
      checkLamport(event);
      checkVector(event);
      checkHybrid(event);
      checkOffset(seen, event.timestamps.wallMicros(), true);
    } else if (fact instanceof Rejected(long wallMicros)) {
      checkOffset(seen, wallMicros, false);
    }
    return !failures.isEmpty();
  }

  /** Lamport's clock condition. */
  private void checkLamport(CausalEvent event) {
    CausalEvent cause = event.latestPredecessor(ScalarClock.LAMPORT);
    long before = cause == null ? 0 : cause.timestamps.lamport();
    long own = event.timestamps.lamport();
    if (cause != null && own <= before) {
      fail(
          ClockProperty.LAMPORT_ORDER,
          event,
          "Lamport time " + own + ", but one that happened before it has " + before,
          cause);
    } else if (own != before + 1) {
      fail(
          ClockProperty.MINIMAL_COUNTERS,
          event,
          "Lamport time " + own + " instead of " + (before + 1),
          cause);
    }
  }

  private void checkVector(CausalEvent event) {
    List<Integer> vector = event.timestamps.vector();
    for (int i = 0; i < event.servers(); i++) {
      if (vector.get(i) != event.pastAt(i)) {
        List<Integer> past = IntStream.range(0, event.servers()).mapToObj(event::pastAt).toList();
        fail(
            ClockProperty.VECTOR_ORDER,
            event,
            "the vector " + vector + ", but its causal past is " + past,
            event.previous,
            event.send);
        return;
      }
    }
  }

  /** Kulkarni et al.: theorem 1 (order), theorems 2 and 3 (time) and theorem 4 (counter). */
  private void checkHybrid(CausalEvent event) {
    CausalEvent cause = event.latestPredecessor(ScalarClock.HYBRID);
    HybridTime before = cause == null ? HybridTime.INITIAL : cause.timestamps.hybrid();
    HybridTime own = event.timestamps.hybrid();
    if (cause != null && ScalarClock.HYBRID.compare(event, cause) <= 0) {
      fail(
          ClockProperty.HYBRID_ORDER,
          event,
          "hybrid time " + own + ", but one that happened before it has " + before,
          cause);
    }
    long highest = Math.max(before.micros(), event.timestamps.wallMicros());
    if (own.micros() != highest) {
      fail(
          ClockProperty.HYBRID_TIME,
          event,
          "hybrid time "
              + own
              + ", but the highest wall time in its causal past is "
              + HybridTime.instant(highest),
          cause);
    }
    long counter = own.micros() == before.micros() ? before.counter() + 1 : 0;
    if (own.counter() > counter || own.counter() < 0) {
      fail(
          ClockProperty.MINIMAL_COUNTERS,
          event,
          "the hybrid counter " + own.counter() + " instead of " + counter,
          cause);
    }
  }

  private void checkOffset(Sighting receipt, long wallMicros, boolean accepted) {
    CausalEvent send = history.delivered();
    if (send == null) {
      return;
    }
    deliveries++;
    boolean tooFarAhead = send.timestamps.hybrid().micros() - wallMicros > maxOffsetMicros;
    if (accepted == tooFarAhead) {
      String action =
          accepted
              ? " accepted a message that was more than"
              : " rejected a message that was at most";
      failures.add(
          new Failure(
              ClockProperty.MAX_OFFSET,
              List.of(send.sighting, receipt),
              receipt.node() + action + " maxOffset ahead of its wall clock"));
    }
  }

  private void fail(
      ClockProperty property,
      CausalEvent event,
      String timestamp,
      @Nullable CausalEvent... causes) {
    List<Sighting> evidence = new ArrayList<>(List.of(event.sighting));
    for (CausalEvent cause : causes) {
      if (cause != null) {
        evidence.add(cause.sighting);
      }
    }
    evidence.sort(Comparator.comparingLong(Sighting::event));
    failures.add(
        new Failure(
            property, evidence, event.sighting.node() + " stamped an event with " + timestamp));
  }

  private final class PropertyInvariant extends NamedInvariant implements SharedInvariant {
    private final ClockProperty property;

    PropertyInvariant(ClockProperty property) {
      super(property.checkName(), property.reason, OBSERVED);
      this.property = property;
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      for (Failure failure : failures) {
        if (failure.property() == property) {
          verdicts.violated(failure.evidence(), "%s", failure.message());
        }
      }
    }

    @Override
    public Optional<Claim> claim(Fact fact, NodeId node) {
      if (fact instanceof Rejected(long wallMicros)) {
        return Optional.of(ClockProperty.wallClockClaim(wallMicros));
      }
      return fact instanceof Stamped stamped
          ? Optional.of(property.claim(stamped.timestamps()))
          : Optional.empty();
    }

    @Override
    public SharedChecker checker() {
      return CausalityChecker.this;
    }

    @Override
    public long evaluations() {
      return property == ClockProperty.MAX_OFFSET ? deliveries : events;
    }

    @Override
    public boolean mayBeIdle() {
      return property == ClockProperty.MAX_OFFSET;
    }

    @Override
    public Optional<String> whyUndecided() {
      return history.whyIncomplete();
    }
  }
}
