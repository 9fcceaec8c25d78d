package dev.faultline.protocols.clocks.causality;

import dev.faultline.check.PropertyStatus;
import dev.faultline.check.Sighting;
import dev.faultline.protocols.clocks.ClockFact.Recovered;
import dev.faultline.protocols.clocks.ClockFact.Rejected;
import dev.faultline.protocols.clocks.ClockFact.Stamped;
import dev.faultline.protocols.clocks.HybridTime;
import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.trace.HandlerStarted;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the timestamps of every pair of events against the happened-before relation, in O(servers)
 * per event.
 *
 * <p>The relation is the transitive closure of the edges from an event's two direct predecessors,
 * so a scalar clock that increases along these edges orders all causal pairs. Vectors that count
 * each event's causal past are ordered as these sets are, which is the relation itself.
 */
public final class CausalityChecker extends PropertyChecker {
  private final Map<ClockInvariantKind, CheckedProperty> properties =
      new EnumMap<>(ClockInvariantKind.class);
  private final CausalHistory history;
  private final long maxOffsetMicros;
  private long events;
  private long deliveries;

  public CausalityChecker(List<NodeId> servers, long maxOffsetMicros) {
    this(new CausalHistory(servers, CausalHistory.MAX_EVENTS), maxOffsetMicros);
  }

  CausalityChecker(CausalHistory history, long maxOffsetMicros) {
    super(List.of(HandlerStarted.class, Stamped.class, Rejected.class, Recovered.class));
    this.history = history;
    this.maxOffsetMicros = maxOffsetMicros;
    for (ClockInvariantKind each : ClockInvariantKind.values()) {
      properties.put(
          each,
          property(each.checkName(), each.reason)
              .claims((fact, node) -> each.claim(fact))
              .countedBy(() -> each == ClockInvariantKind.MAX_OFFSET ? deliveries : events)
              .status(() -> history.whyIncomplete().map(PropertyStatus::undecided)));
    }
    checked(ClockInvariantKind.MAX_OFFSET).mayBeIdle();
  }

  private CheckedProperty checked(ClockInvariantKind property) {
    return Objects.requireNonNull(properties.get(property));
  }

  @Override
  protected void check(Fact fact, NodeId node) {
    Sighting seen = sighting();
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
  }

  /** Lamport's clock condition. */
  private void checkLamport(CausalEvent event) {
    CausalEvent cause = event.latestPredecessor(ScalarClock.LAMPORT);
    long before = cause == null ? 0 : cause.timestamps.lamport();
    long own = event.timestamps.lamport();
    if (cause != null && own <= before) {
      fail(
          ClockInvariantKind.LAMPORT_ORDER,
          event,
          "Lamport time " + own + ", but one that happened before it has " + before,
          cause);
    } else if (own != before + 1) {
      fail(
          ClockInvariantKind.MINIMAL_COUNTERS,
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
            ClockInvariantKind.VECTOR_ORDER,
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
          ClockInvariantKind.HYBRID_ORDER,
          event,
          "hybrid time " + own + ", but one that happened before it has " + before,
          cause);
    }
    long highest = Math.max(before.micros(), event.timestamps.wallMicros());
    if (own.micros() != highest) {
      fail(
          ClockInvariantKind.HYBRID_TIME,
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
          ClockInvariantKind.MINIMAL_COUNTERS,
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
      checked(ClockInvariantKind.MAX_OFFSET)
          .violated(send.sighting, receipt.node() + action + " maxOffset ahead of its wall clock");
    }
  }

  private void fail(
      ClockInvariantKind property,
      CausalEvent event,
      String timestamp,
      @Nullable CausalEvent... causes) {
    List<Sighting> evidence = new ArrayList<>(List.of(event.sighting));
    for (CausalEvent cause : causes) {
      if (cause != null) {
        evidence.add(cause.sighting);
      }
    }
    checked(property)
        .violated(evidence, event.sighting.node() + " stamped an event with " + timestamp);
  }
}
