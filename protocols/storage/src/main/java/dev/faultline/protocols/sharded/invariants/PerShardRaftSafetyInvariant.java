package dev.faultline.protocols.sharded.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.sharded.ShardAudit.OfLog;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks Raft's invariants separately for the log of each replica set. */
final class PerShardRaftSafetyInvariant extends NamedInvariant {
  private final Function<List<NodeId>, List<Invariant>> factory;
  private final Map<List<NodeId>, Log> logs = new HashMap<>();

  /** The positions of the invariants that observe each class, which are the same for all logs. */
  private final PerClassCache<int[]> observers = new PerClassCache<>(this::observersOf);

  private final LogVerdicts inner = new LogVerdicts();

  /** The log of the current fact, which is often that of the next. */
  private Log log = new Log(List.of(), List.of());

  private record Log(List<NodeId> replicas, List<Invariant> invariants) {}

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
    if (!log.replicas().equals(wrapped.replicas())) {
      log = logs.computeIfAbsent(wrapped.replicas(), set -> new Log(set, factory.apply(set)));
    }
    inner.outer = verdicts;
    inner.sighting = null;
    for (int position : observers.get(wrapped.fact().getClass())) {
      inner.position = position;
      log.invariants().get(position).on(wrapped.fact(), node, inner);
    }
  }

  private int[] observersOf(Class<?> type) {
    List<Invariant> invariants = log.invariants();
    return IntStream.range(0, invariants.size())
        .filter(i ->
            invariants.get(i).observes().stream()
                .anyMatch(observed -> observed.isAssignableFrom(type)))
        .toArray();
  }

  /** Shows an invariant the current fact without its wrapper, and names the log in violations. */
  private final class LogVerdicts implements Verdicts {
    private @Nullable Verdicts outer;
    private @Nullable Sighting sighting;
    private int position;

    @Override
    public Sighting sighting() {
      if (sighting == null) {
        Sighting seen = Objects.requireNonNull(outer).sighting();
        sighting =
            new Sighting(((OfLog<?>) seen.fact()).fact(), seen.node(), seen.time(), seen.event());
      }
      return sighting;
    }

    @Override
    @SuppressWarnings("AnnotateFormatMethod") // the module has no dependency on Error Prone
    public void violated(List<Sighting> evidence, String format, Object... args) {
      violated(evidence, ViolationMessage.of(format, args));
    }

    @Override
    public void violated(List<Sighting> evidence, ViolationMessage message) {
      String name = log.invariants().get(position).name();
      String prefix = "the log of " + log.replicas() + " breaks " + name + ": ";
      Objects.requireNonNull(outer).violated(evidence, message.withPrefix(prefix));
    }
  }
}
