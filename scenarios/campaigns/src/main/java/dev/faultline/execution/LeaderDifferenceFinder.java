package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.FaultSpan;
import dev.faultline.scenario.Scenario;
import dev.faultline.values.Lazy;
import dev.faultline.values.NodeId;
import dev.faultline.values.NumberFormats;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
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
    List<NodeId> members = variant.system().nodes();
    for (LeaderAtFault now : leaders) {
      RecordedFault fault = recorded.get(now.fault());
      if (fault != null
          && fault.shape().distinguishes(fault.leader(), now.leader().map(NodeId::of), members)) {
        return Optional.of(warning(fault, now));
      }
    }
    return Optional.empty();
  }

  /** Returns the recorded faults that the variant still aims at the same nodes, by its own ids. */
  private static Map<String, RecordedFault> keptBy(Scenario variant, CompletedRun stored) {
    Map<String, FaultShape> shapes = shapes(stored.scenario());
    Map<String, String> ids = pair(shapes, shapes(variant));
    Map<String, RecordedFault> kept = new HashMap<>();
    for (FaultSpan span : stored.result().faults()) {
      String id = ids.get(span.id());
      FaultShape shape = shapes.get(span.id());
      Optional<String> leader = LeaderAtFault.of(span, stored.result().leaders()).leader();
      if (id != null && shape != null && leader.isPresent()) {
        kept.putIfAbsent(id, new RecordedFault(span.title(), shape, NodeId.of(leader.get())));
      }
    }
    return kept;
  }

  private static Map<String, FaultShape> shapes(Scenario scenario) {
    Map<String, FaultShape> byId = new LinkedHashMap<>();
    scenario.faults().forEach(fault -> byId.put(fault.id(), FaultShape.of(fault.effect())));
    return byId;
  }

  /**
   * Maps the id of each stored fault to that of the variant's fault of the same shape. Those whose
   * ids differ are paired in order, because a default id changes with the fault's time.
   */
  private static Map<String, String> pair(
      Map<String, FaultShape> stored, Map<String, FaultShape> variant) {
    Map<String, String> ids = new HashMap<>();
    Map<FaultShape, Queue<String>> unpaired = new HashMap<>();
    stored.forEach((id, shape) -> {
      if (shape.equals(variant.get(id))) {
        ids.put(id, id);
      } else {
        unpaired.computeIfAbsent(shape, any -> new ArrayDeque<>()).add(id);
      }
    });
    variant.forEach((id, shape) -> {
      if (!shape.equals(stored.get(id))) {
        Optional.ofNullable(unpaired.get(shape))
            .map(Queue::poll)
            .ifPresent(storedId -> ids.put(storedId, id));
      }
    });
    return ids;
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
