package dev.faultline.family.maelstrom;

import dev.faultline.campaign.shrink.ShrinkRestrictionsPlugin;
import dev.faultline.campaign.swarm.ExplicitFuzzSettings;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.maelstrom.system.MaelstromConfig;
import dev.faultline.maelstrom.system.MaelstromDeployment;
import dev.faultline.random.Distribution;
import dev.faultline.random.RandomValues;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.SystemSection;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Keeps a shrunk failure within what the failing scenario asks of a Maelstrom node. */
public final class MaelstromShrinkRestrictions implements ShrinkRestrictionsPlugin {

  @Override
  public boolean appliesTo(Scenario scenario, Protocols protocols) {
    return scenario.system().config() instanceof MaelstromConfig;
  }

  /**
   * A partition must not become a crash, which few nodes survive. The recovery phase stays, because
   * it heals the network before the final reads.
   */
  @Override
  public Predicate<Scenario> permitted(Scenario failing, Protocols protocols) {
    List<FaultKind> kinds = kinds(failing);

    return candidate ->
        candidate.recovery() == failing.recovery() && kinds.containsAll(kinds(candidate));
  }

  static List<FaultKind> kinds(Scenario scenario) {
    return scenario.faults().stream()
        .map(Fault::effect)
        .map(RollingRestarts::stepOf)
        .map(effect -> effect.kind().injected())
        .toList();
  }

  @Override
  public boolean permitsSystem(SystemSection failing, SystemSection candidate) {
    return candidate.equals(failing) || candidate.equals(withoutPreemption(failing));
  }

  private static SystemSection withoutPreemption(SystemSection system) {
    MaelstromConfig config = (MaelstromConfig) system.config();
    return system.withConfig(config.withPreemption(Share.NONE, Duration.ZERO));
  }

  @Override
  public List<Scenario> simplerSettings(Scenario scenario) {
    long median = scenario.network().latency().sample(RandomValues.atQuantile(0.5));
    Stream<Scenario> steady =
        Stream.of(
                MaelstromDeployment.MIN_LATENCY, Duration.ofMillis(Math.max(1, median / 1_000_000)))
            .map(Distribution.Constant::new)
            .map(latency ->
                scenario.edited(draft ->
                    draft.network = ExplicitFuzzSettings.with(draft.network, "latency", latency)));
    return Stream.of(
            Stream.of(scenario.edited(draft -> draft.system = withoutPreemption(draft.system))),
            steady,
            withFewerClients(scenario))
        .flatMap(all -> all)
        .filter(simpler -> !simpler.equals(scenario))
        .toList();
  }

  /** Clients are assigned to nodes in turn, so each operation still goes to the same node. */
  private static Stream<Scenario> withFewerClients(Scenario scenario) {
    int nodes = scenario.system().nodes().size();
    int clients = scenario.workload().map(WorkloadSettings::clients).orElse(0);
    return Stream.of(nodes, 2 * nodes)
        .filter(count -> count < clients)
        .map(count ->
            scenario.edited(draft -> {
              draft.workload = draft.workload.map(load -> load.withClients(count));
              draft.operations =
                  draft.operations.stream().map(each -> amongFirst(count, each)).toList();
            }));
  }

  private static PlannedOperation amongFirst(int clients, PlannedOperation planned) {
    int index = Integer.parseInt(planned.client().name().substring(1)) - 1;
    return new PlannedOperation(
        planned.at(), NodeId.of("c" + (index % clients + 1)), planned.operation());
  }

  @Override
  public boolean isCoarse() {
    return true;
  }

  @Override
  public boolean shrinksTimes() {
    return true;
  }
}
