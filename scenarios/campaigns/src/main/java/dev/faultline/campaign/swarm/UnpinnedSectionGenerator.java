package dev.faultline.campaign.swarm;

import dev.faultline.disk.DiskSettings;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.FuzzSection.Kept;
import dev.faultline.scenario.NetworkSection;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioDraft;
import dev.faultline.scenario.SystemSection;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Replaces the sections of a draft that are not kept, for a family whose system is the user's own.
 * The family supplies its draws, and what {@code fuzz} states takes precedence over them.
 */
public record UnpinnedSectionGenerator(
    PinnedScenarioSections pinned, SeededRandom random, ScenarioDraft draft) {

  public void duration(Supplier<Duration> drawn) {
    if (!pinned.duration()) {
      draft.duration = drawn.get();
      draft.measure = Optional.empty();
    }
  }

  public void system(Protocols protocols, Supplier<SystemSection> varied) {
    if (!pinned.includes(Kept.SYSTEM)) {
      draft.system =
          new SystemConfigGenerator(protocols, pinned.fuzz())
              .drawStated(varied.get(), pinned.nodes(), random.at("system"));
    }
  }

  public void workload(Supplier<Optional<WorkloadSettings>> drawn) {
    if (!pinned.includes(Kept.WORKLOAD)) {
      draft.workload = drawn.get();
      draft.operations = List.of();
    }
  }

  /**
   * Draws the network, the disks and the clocks.
   *
   * @param network gets the settings that {@code fuzz} states and a drawn network, and returns the
   *     one to use
   * @param disk gets drawn disks, and returns the settings for which {@code fuzz} states no values
   */
  public void environment(
      DefaultFuzzRanges ranges,
      BiFunction<ExplicitFuzzSettings, NetworkSection, NetworkSection> network,
      UnaryOperator<DiskSettings> disk) {
    SimulatedEnvironmentGenerator world = new SimulatedEnvironmentGenerator(pinned.fuzz(), ranges);
    if (!pinned.includes(Kept.NETWORK)) {
      NetworkSection drawn = world.network(draft.system.servers(), random.at("network"));
      draft.network = network.apply(stated(Kept.NETWORK), drawn);
    }
    if (!pinned.includes(Kept.DISK)) {
      DiskSettings drawn = world.disk(random.at("disk"));
      draft.disk = stated(Kept.DISK).copy(drawn, disk.apply(drawn));
    }
    if (!pinned.includes(Kept.CLOCKS)) {
      draft.clocks = stated(Kept.CLOCKS).copy(world.clocks(random.at("clocks")), draft.clocks);
    }
  }

  private ExplicitFuzzSettings stated(Kept section) {
    return ExplicitFuzzSettings.of(pinned.fuzz(), section);
  }
}
