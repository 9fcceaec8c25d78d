package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.HangException;
import dev.faultline.campaign.swarm.PinnedScenarioSections;
import dev.faultline.campaign.swarm.Swarm;
import dev.faultline.scenario.AvailableChecks;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SkippedChecks;
import dev.faultline.scenario.SystemSection;
import dev.faultline.scenario.file.ScenarioValidator;
import dev.faultline.values.RecordShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies to an earlier failure the settings that a campaign has fixed since: its flaw, and those
 * of {@code system.config} that have one value in all seeds. A failure that needs another value
 * says nothing about the system under test. Settings that the campaign draws stay as stored,
 * because any seed may draw them again.
 */
final class FixedSettings {
  private static final int SAMPLED_SEEDS = 100;
  private static final String FLAW = "system.flaw";

  private final Scenario base;
  private final Swarm swarm;
  private final Protocols protocols;
  private final List<Record> sample = new ArrayList<>();

  /**
   * An earlier failure with the campaign's settings.
   *
   * @param keys those that were replaced
   * @param onlyRemovesFlaw whether the only difference is that the failure's flaw is off
   */
  record Applied(Scenario scenario, List<String> keys, boolean onlyRemovesFlaw) {}

  FixedSettings(Scenario base, Swarm swarm, Protocols protocols) {
    this.base = base;
    this.swarm = swarm;
    this.protocols = protocols;
  }

  /** Returns whether the campaign leaves out the check with this name. */
  boolean skips(String check) {
    return SkippedChecks.in(base.extensions()).includes(check, AvailableChecks.of(base, protocols));
  }

  /** Returns whether gates are judged in drawn seeds too, and not only as they are written. */
  boolean drawsGatedSeeds() {
    return PinnedScenarioSections.of(base, protocols).keepsGates();
  }

  /**
   * Returns the present form of a seed that once missed a gate. A gate is a statement about the
   * whole scenario, so any edit of that can correct it.
   */
  Applied withCurrentScenario(long seed) {
    return new Applied(swarm.withGates(base, seed), List.of("scenario"), false);
  }

  /**
   * Returns the failure with all changed settings, and then without its flaw if the campaign lacks
   * that. Omits what changes nothing, and values that the failure cannot take.
   *
   * @param asFound the failure before shrinking, which also changes settings that are fixed
   */
  List<Applied> applyTo(Scenario failure, Scenario asFound) {
    SystemSection system = failure.system();
    // The settings of a program say which program it is, and the corpus is selected by them.
    if (system.hasExternalProcesses()
        || !system.protocol().equals(base.system().protocol())
        || !system.protocol().equals(asFound.system().protocol())) {
      return List.of();
    }
    return Stream.concat(withAll(failure, asFound).stream(), withoutFlaw(failure).stream())
        .filter(applied -> new ScenarioValidator(protocols).accepts(applied.scenario()))
        .toList();
  }

  private Optional<Applied> withoutFlaw(Scenario failure) {
    return failure
        .system()
        .flaw()
        .filter(flaw -> !base.system().flaw().equals(Optional.of(flaw)))
        .map(
            flaw -> failure.edited(draft -> draft.system = draft.system.withFlaw(Optional.empty())))
        .map(scenario -> new Applied(scenario, List.of(FLAW), true));
  }

  private Optional<Applied> withAll(Scenario failure, Scenario asFound) {
    SystemSection system = failure.system();
    List<String> keys = new ArrayList<>();
    if (!system.flaw().equals(base.system().flaw())) {
      keys.add(FLAW);
    }
    RecordShape shape = RecordShape.of(system.config().getClass());
    @Nullable Object[] values = new Object[shape.size()];
    Record fixed = sample().getFirst();
    List<Integer> changed = changed(shape, asFound);
    for (int i = 0; i < values.length; i++) {
      values[i] = shape.read(changed.contains(i) ? fixed : system.config(), i);
    }
    changed.forEach(setting -> keys.add("system.config." + shape.key(setting)));
    try {
      SystemSection current =
          system.withFlaw(base.system().flaw()).withConfig((Record) shape.make(values));
      return Optional.of(failure.edited(draft -> draft.system = current))
          .filter(any -> !keys.isEmpty())
          .map(scenario -> new Applied(scenario, keys, false));
    } catch (RuntimeException contradictory) {
      return Optional.empty();
    }
  }

  private List<Integer> changed(RecordShape shape, Scenario asFound) {
    Record fixed = sample().getFirst();
    List<Integer> changed = new ArrayList<>(shape.differing(asFound.system().config(), fixed));
    sample().forEach(other -> changed.removeAll(shape.differing(fixed, other)));
    if (changed.isEmpty()) {
      return changed;
    }
    // The sample can miss a rare value, but the failure's seed draws it again.
    try {
      changed.removeAll(
          shape.differing(fixed, swarm.scenario(base, asFound.seed()).system().config()));
      return changed;
    } catch (HangException profiling) {
      return List.of();
    }
  }

  private List<Record> sample() {
    if (sample.isEmpty()) {
      LongFunction<Scenario> scenarios = swarm.untargeted().scenarios(base);
      LongStream.rangeClosed(1, SAMPLED_SEEDS)
          .forEach(seed -> sample.add(scenarios.apply(seed).system().config()));
    }
    return sample;
  }
}
