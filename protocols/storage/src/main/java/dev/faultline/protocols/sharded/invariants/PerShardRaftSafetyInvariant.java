package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.sharded.ShardAudit.OfLog;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Checks Raft's invariants separately for the log of each replica set. */
final class PerShardRaftSafetyInvariant extends NamedInvariant {
  private final Function<List<NodeId>, List<Invariant>> factory;
  private final Map<List<NodeId>, List<Invariant>> logs = new HashMap<>();

  /** The positions of the invariants that observe each class, which are the same for all logs. */
  private final Map<Class<?>, int[]> observers = new HashMap<>();

  PerShardRaftSafetyInvariant(Function<List<NodeId>, List<Invariant>> factory) {
    super(
        "sharded-store/replica-logs",
        "The replicas of a shard agree only if their log keeps Raft's guarantees.",
        List.of(OfLog.class));
    this.factory = factory;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    OfLog<?> wrapped = (OfLog<?>) fact;
    List<Invariant> invariants = logs.computeIfAbsent(wrapped.replicas(), factory);
    Sighting outer = verdicts.sighting();
    Sighting inner = new Sighting(wrapped.fact(), node, outer.time(), outer.event());
    for (int position :
        observers.computeIfAbsent(
            wrapped.fact().getClass(), type -> observersOf(type, invariants))) {
      Invariant invariant = invariants.get(position);
      invariant.on(
          wrapped.fact(), node, new LogVerdicts(wrapped.replicas(), invariant, inner, verdicts));
    }
  }

  private static int[] observersOf(Class<?> type, List<Invariant> invariants) {
    return IntStream.range(0, invariants.size())
        .filter(i ->
            invariants.get(i).observes().stream()
                .anyMatch(observed -> observed.isAssignableFrom(type)))
        .toArray();
  }

  private record LogVerdicts(
      List<NodeId> replicas, Invariant invariant, Sighting sighting, Verdicts outer)
      implements Verdicts {
    @Override
    @SuppressWarnings("AnnotateFormatMethod") // the module has no dependency on Error Prone
    public void violated(List<Sighting> evidence, String format, Object... args) {
      violated(evidence, ViolationMessage.of(format, args));
    }

    @Override
    public void violated(List<Sighting> evidence, ViolationMessage message) {
      String log = "the log of " + replicas + " breaks " + invariant.name() + ": ";
      outer.violated(evidence, message.withPrefix(log));
    }
  }
}
