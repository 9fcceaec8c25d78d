package dev.faultline.scenario;

import dev.faultline.fault.Ask;
import dev.faultline.fault.Effect;
import dev.faultline.simulation.Healing;
import java.util.List;
import java.util.Optional;

/** When it makes sense to heal no more than a core after the faults. */
public final class CoreRecovery {
  private CoreRecovery() {}

  /** Does a system promise to make progress then, upgraded servers included? */
  public static boolean suffices(SystemSection system, Protocols protocols) {
    return protocols.deploy(system).recovery().settling().isPresent();
  }

  /**
   * Is there an order that changes the members? While one is under way, nobody can tell from
   * outside whose majority is needed.
   */
  public static boolean isUncertain(List<Fault> faults) {
    return faults.stream()
        .anyMatch(fault ->
            fault.effect() instanceof Effect.Order order && !(order.ask() instanceof Ask.Transfer));
  }

  /** Why a scenario cannot ask for it; empty when it can, or does not. */
  static Optional<String> refusal(Scenario scenario, Protocols protocols) {
    if (scenario.recovery() != Healing.CORE) {
      return Optional.empty();
    }
    if (!suffices(scenario.system(), protocols)) {
      return Optional.of(
          "under these settings "
              + scenario.system().protocol()
              + " may need more than a core to make progress");
    }
    return isUncertain(scenario.faults())
        ? Optional.of(
            "a core goes with no order that changes the members, for nobody can tell whose majority"
                + " is needed then")
        : Optional.empty();
  }
}
