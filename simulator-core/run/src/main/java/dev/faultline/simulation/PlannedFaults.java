package dev.faultline.simulation;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.FaultRule;
import dev.faultline.fault.Target;
import dev.faultline.values.DurationRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The faults that a run can inject, for budgets, prechecks and warnings. A test of a stated
 * effect's type would miss the faults that expand into others, and would take the kinds that are
 * newer than the sealed {@link Effect} for network faults.
 */
public final class PlannedFaults {
  private final List<PlannedFault> faults = new ArrayList<>();

  private PlannedFaults(RunSettings run) {
    int members = run.nodes().size();
    for (FaultAction action : run.actions()) {
      faults.add(
          PlannedFault.of(
              new PlannedFault.Once(action.start()),
              action.effect(),
              action.duration().map(DurationRange::of),
              members));
    }
    if (!run.replayed()) {
      for (FaultRule rule : run.rules()) {
        faults.add(
            PlannedFault.of(
                new PlannedFault.Repeated(rule.schedule()),
                rule.effect(),
                rule.duration(),
                members));
      }
    }
  }

  public static PlannedFaults of(RunSettings run) {
    return new PlannedFaults(run);
  }

  public boolean isEmpty() {
    return faults.isEmpty();
  }

  /** Returns the one-time faults, and then the repeating ones, each in the scenario's order. */
  public Stream<PlannedFault> stream() {
    return faults.stream();
  }

  /** Returns the effects that the faults expand to. */
  public Stream<Effect> effects() {
    return stream().flatMap(fault -> fault.effects().stream());
  }

  /** Returns whether a fault expands to an effect of this type. */
  public boolean has(Class<? extends Effect> type) {
    return effects().anyMatch(type::isInstance);
  }

  /** Returns the targets of the selected faults. */
  public Stream<Target> targetsOf(Predicate<PlannedFault> isSelected) {
    return stream().filter(isSelected).flatMap(fault -> fault.target().stream());
  }

  /** Returns the degradations of the {@code network} faults. */
  public Stream<Effect.Noise> network() {
    return stream().flatMap(fault -> fault.network().stream());
  }
}
