package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.FaultSpan;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Lazy;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds a fault that hits another role in a variant of a stored run. A stored run names nodes, so
 * the crash of a leader becomes that of a follower if a seed or setting lets another node lead.
 */
public final class LeaderDifferenceFinder {
  /** Finds nothing; for a scenario that is not stored. */
  public static final LeaderDifferenceFinder NONE = new LeaderDifferenceFinder(Optional::empty);

  private final Supplier<Optional<CompletedRun>> unchanged;

  /** A fault of the stored run that began while there was a leader. */
  private record RecordedFault(String title, FaultShape shape, NodeId leader) {}

  /**
   * Creates a finder for the variants of one stored run.
   *
   * @param unchanged repeats that run; it is called once, if a variant has a leader and faults
   */
  public LeaderDifferenceFinder(Supplier<Optional<CompletedRun>> unchanged) {
    this.unchanged = new Lazy<>(unchanged);
  }

  /** Returns the run of a variant, with a warning about the first such fault. */
  public FirstRun diagnose(FirstRun variant) {
    CompletedRun run = variant.run();
    return find(run.scenario(), LeaderAtFault.of(run.result())).map(variant::with).orElse(variant);
  }

  /** Returns a warning about the first such fault in a run of a variant. */
  public Optional<Diagnostic> find(Scenario variant, List<LeaderAtFault> leaders) {
    if (leaders.isEmpty()) {
      return Optional.empty();
    }
    Map<String, RecordedFault> recorded =
        unchanged.get().map(run -> keptBy(variant, run)).orElse(Map.of());
    List<NodeId> servers = variant.system().nodes();
    for (LeaderAtFault now : leaders) {
      RecordedFault fault = recorded.get(now.fault());
      if (fault != null
          && fault.shape().distinguishes(fault.leader(), now.leader().map(NodeId::of), servers)) {
        return Optional.of(warning(fault, now));
      }
    }
    return Optional.empty();
  }

  /** Returns the recorded faults that the variant still aims at the same nodes, by its own ids. */
  private static Map<String, RecordedFault> keptBy(Scenario variant, CompletedRun stored) {
    Map<String, Fault> counterparts = counterparts(stored.scenario().faults(), variant.faults());
    Map<String, RecordedFault> kept = new HashMap<>();
    Map<String, FaultSpan> spans = new HashMap<>();
    stored.result().faults().forEach(span -> spans.putIfAbsent(span.id(), span));
    for (Fault fault : stored.scenario().faults()) {
      FaultShape shape = FaultShape.of(fault.effect());
      FaultSpan span = spans.get(fault.id());
      Fault other = counterparts.get(fault.id());
      if (span != null && other != null && FaultShape.of(other.effect()).equals(shape)) {
        LeaderAtFault.of(span, stored.result().leaders())
            .leader()
            .map(name -> new RecordedFault(span.title(), shape, NodeId.of(name)))
            .ifPresent(recorded -> kept.put(other.id(), recorded));
      }
    }
    return kept;
  }

  /** Pairs faults by id, or else by position, because a default id changes with the time. */
  private static Map<String, Fault> counterparts(List<Fault> stored, List<Fault> variant) {
    Map<String, Fault> byStoredId = new HashMap<>();
    variant.forEach(fault -> byStoredId.put(fault.id(), fault));
    if (stored.size() == variant.size()) {
      for (int i = 0; i < stored.size(); i++) {
        byStoredId.putIfAbsent(stored.get(i).id(), variant.get(i));
      }
    }
    return byStoredId;
  }

  private static Diagnostic warning(RecordedFault fault, LeaderAtFault now) {
    return CommonDiagnostics.OTHER_LEADER
        .of(
            "when "
                + fault.title()
                + " began at "
                + NumberFormats.duration(now.time())
                + ", "
                + now.leader().orElse("no node")
                + " led instead of "
                + fault.leader().name()
                + ", so the fault may have another effect")
        .withRemedy("if the original scenario targets a role such as leader, use that scenario");
  }
}
