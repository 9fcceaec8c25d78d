package dev.faultline.campaign.swarm;

import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.Orchestration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The sections of a scenario that fuzzing keeps as written: those in {@code fuzz.keep}, and those
 * that they refer to. For example, kept faults, links and operations refer to servers, clients and
 * times.
 */
record PinnedScenarioSections(Scenario base, List<Kept> listed) {
  PinnedScenarioSections {
    listed = List.copyOf(listed);
  }

  static PinnedScenarioSections of(Scenario base) {
    return new PinnedScenarioSections(base, base.fuzz().map(fuzz -> fuzz.keep()).orElse(List.of()));
  }

  /** A system that runs containers also keeps each section for which {@code fuzz} has no key. */
  static PinnedScenarioSections of(Scenario base, Protocols protocols) {
    PinnedScenarioSections pinned = of(base);
    if (runsContainers(base, protocols)) {
      FuzzSection fuzz = base.fuzz().orElse(FuzzSection.USUAL);
      for (Kept section :
          List.of(Kept.SYSTEM, Kept.NETWORK, Kept.DISK, Kept.CLOCKS, Kept.WORKLOAD)) {
        boolean isWritten = section != Kept.WORKLOAD || base.workload().isPresent();
        if (isWritten && StatedFuzzKeys.of(fuzz, section).names().isEmpty()) {
          pinned = pinned.and(section);
        }
      }
    }
    return pinned;
  }

  static boolean runsContainers(Scenario base, Protocols protocols) {
    return Orchestration.of(protocols.deploy(base.system())).isPresent();
  }

  PinnedScenarioSections and(Kept section) {
    return new PinnedScenarioSections(
        base, Stream.concat(listed.stream(), Stream.of(section)).toList());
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
