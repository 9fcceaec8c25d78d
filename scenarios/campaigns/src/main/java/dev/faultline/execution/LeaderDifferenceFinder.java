package dev.faultline.execution;

import dev.faultline.diagnostic.CommonDiagnostics;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.LinkTargets;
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
import java.util.stream.Collectors;

/**
 * Finds a fault that hits another role in a variant of a stored run. A stored run names nodes, so
 * the crash of a leader becomes that of a follower if a seed or setting lets another node lead.
 */
public final class LeaderDifferenceFinder {
  /** Finds nothing; for a scenario that is not stored. */
  public static final LeaderDifferenceFinder NONE = new LeaderDifferenceFinder(Optional::empty);

  private final Supplier<Map<String, RecordedFault>> recorded;

  /** A fault of the stored run that began while there was a leader. */
  private record RecordedFault(String title, List<List<NodeId>> sides, NodeId leader) {
    /** A side with all servers has every leader, even one that is yet to be elected. */
    boolean distinguishes(Optional<NodeId> other, List<NodeId> servers) {
      return sides.stream()
          .filter(side -> !side.containsAll(servers))
          .anyMatch(side -> side.contains(leader) != other.filter(side::contains).isPresent());
    }
  }

  /**
   * Creates a finder for the variants of one stored run.
   *
   * @param unchanged repeats that run; it is called once, if a variant has a leader and faults
   */
  public LeaderDifferenceFinder(Supplier<Optional<CompletedRun>> unchanged) {
    recorded =
        new Lazy<>(() -> unchanged.get().map(LeaderDifferenceFinder::faults).orElse(Map.of()));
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
    Map<String, List<List<NodeId>>> sides = sidesById(variant);
    for (LeaderAtFault now : leaders) {
      RecordedFault fault = recorded.get().get(now.fault());
      // A fault that the variant aims elsewhere is no longer the recorded one.
      if (fault != null
          && fault.sides().equals(sides.get(now.fault()))
          && fault.distinguishes(now.leader().map(NodeId::of), variant.system().nodes())) {
        return Optional.of(warning(fault, now));
      }
    }
    return Optional.empty();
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

  private static Map<String, RecordedFault> faults(CompletedRun run) {
    Map<String, List<List<NodeId>>> sides = sidesById(run.scenario());
    Map<String, RecordedFault> faults = new HashMap<>();
    for (FaultSpan span : run.result().faults()) {
      List<List<NodeId>> own = sides.getOrDefault(span.id(), List.of());
      LeaderAtFault.of(span, run.result().leaders())
          .leader()
          .map(NodeId::of)
          .ifPresent(leader -> faults.put(span.id(), new RecordedFault(span.title(), own, leader)));
    }
    return faults;
  }

  private static Map<String, List<List<NodeId>>> sidesById(Scenario scenario) {
    return scenario.faults().stream()
        .collect(Collectors.toMap(Fault::id, fault -> sides(fault.effect())));
  }

  /** Returns the sets of named nodes that an effect treats alike. A role names no node. */
  private static List<List<NodeId>> sides(Effect effect) {
    return switch (effect) {
      case Effect.Partition(Cut.Groups cut) -> cut.groups();
      case Effect.Partition(Cut.Links cut) -> effect.named().stream().map(List::of).toList();
      default ->
          LinkTargets.ends(effect)
              .map(ends -> List.of(ends.from(), ends.to()))
              .orElseGet(() -> List.of(effect.named()));
    };
  }
}
