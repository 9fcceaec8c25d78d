package dev.faultline.campaign.swarm;

import dev.faultline.campaign.run.ContainerSystemDetector;
import dev.faultline.disk.DiskSettings;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.ProgramScenarios;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The sections of a scenario that fuzzing keeps as written: those in {@code fuzz.keep}, and those
 * that they refer to. For example, kept faults, links and operations refer to servers, clients and
 * times.
 *
 * @param isOrchestrated whether they include those that an {@link ContainerSystemDetector} keeps
 */
record PinnedScenarioSections(Scenario base, List<Kept> listed, boolean isOrchestrated) {
  PinnedScenarioSections {
    listed = List.copyOf(listed);
  }

  static PinnedScenarioSections of(Scenario base) {
    return new PinnedScenarioSections(
        base, base.fuzz().map(fuzz -> fuzz.keep()).orElse(List.of()), false);
  }

  /** A system that runs containers also keeps each section for which {@code fuzz} has no key. */
  static PinnedScenarioSections of(Scenario base, Protocols protocols) {
    if (ProgramScenarios.includes(base)) {
      return ofPrograms(base);
    }
    if (!ContainerSystemDetector.isIn(base, protocols)) {
      return of(base);
    }
    PinnedScenarioSections pinned =
        new PinnedScenarioSections(base, of(base).listed(), true)
            .andUnlessVaried(Kept.SYSTEM, Kept.NETWORK, Kept.DISK, Kept.CLOCKS);
    return base.workload().isPresent() ? pinned.andUnlessVaried(Kept.WORKLOAD) : pinned;
  }

  /**
   * Programs keep the environment that the user has described, unless {@code fuzz} has keys for it.
   */
  private static PinnedScenarioSections ofPrograms(Scenario base) {
    PinnedScenarioSections pinned = of(base).andUnlessVaried(Kept.CLOCKS);
    if (!base.network().over(Optional.empty()).equals(NetworkSection.CALM)) {
      pinned = pinned.andUnlessVaried(Kept.NETWORK);
    }
    if (!base.disk().equals(DiskSettings.DEFAULT)) {
      pinned = pinned.andUnlessVaried(Kept.DISK);
    }
    if (!base.operations().isEmpty()) {
      pinned = pinned.andUnlessVaried(Kept.WORKLOAD);
    }
    return base.workload().isEmpty() ? pinned.and(Kept.WORKLOAD) : pinned;
  }

  PinnedScenarioSections and(Kept section) {
    return new PinnedScenarioSections(
        base, Stream.concat(listed.stream(), Stream.of(section)).toList(), isOrchestrated);
  }

  /** Also keeps those of these sections for which {@code fuzz} states no values. */
  PinnedScenarioSections andUnlessVaried(Kept... sections) {
    Stream<Kept> unvaried = Stream.of(sections).filter(section -> !isVaried(section));
    return new PinnedScenarioSections(
        base, Stream.concat(listed.stream(), unvaried).toList(), isOrchestrated);
  }

  /** Keeps all of a drawn scenario, so that only further faults and the checks are drawn. */
  PinnedScenarioSections allOf(Scenario drawn) {
    return new PinnedScenarioSections(
        drawn.edited(draft -> draft.fuzz = base.fuzz()),
        Stream.of(Kept.values()).filter(kept -> kept != Kept.CHECKS || includes(kept)).toList(),
        isOrchestrated);
  }

  FuzzSection fuzz() {
    return base.fuzz().orElse(FuzzSection.USUAL);
  }

  boolean isVaried(Kept section) {
    return !StatedFuzzKeys.of(fuzz(), section).names().isEmpty();
  }

  boolean includes(Kept section) {
    return listed.contains(section);
  }

  boolean nodes() {
    return includes(Kept.SYSTEM) || includes(Kept.FAULTS) || links();
  }

  boolean clients() {
    return base.workload().isPresent() && (includes(Kept.FAULTS) || links());
  }

  boolean duration() {
    return includes(Kept.FAULTS) || (includes(Kept.WORKLOAD) && !base.operations().isEmpty());
  }

  private boolean links() {
    return includes(Kept.NETWORK) && !base.network().links().isEmpty();
  }
}
