package dev.faultline.scenario;

import dev.faultline.scenario.fault.FaultDescriptors;
import dev.faultline.simulation.HealingPolicy;
import java.util.List;
import java.util.Optional;

/** Decides whether {@code recovery: core}, which heals only a quorum, is valid for a scenario. */
public final class QuorumOnlyRecoveryValidator {
  QuorumOnlyRecoveryValidator() {}

  /** Returns whether the system, upgraded or not, guarantees progress with only a quorum healed. */
  public static boolean suffices(SystemSection system, Protocols protocols) {
    return protocols.deploy(system).recovery().settling().isPresent();
  }

  /** Returns whether the faults change the membership, so that the quorum is not known. */
  public static boolean isUncertain(List<Fault> faults) {
    return faults.stream().anyMatch(fault -> FaultDescriptors.of(fault.effect()).changesMembers());
  }

  /** Returns why {@code recovery: core} is invalid here; empty if it is valid or not requested. */
  public static Optional<String> refusal(Scenario scenario, Protocols protocols) {
    if (scenario.recovery() != HealingPolicy.CORE) {
      return Optional.empty();
    }
    if (!suffices(scenario.system(), protocols)) {
      return Optional.of(
          "under these settings "
              + scenario.system().protocol()
              + " may need more than a quorum to make progress, and 'core' heals only a quorum");
    }
    return isUncertain(scenario.faults())
        ? Optional.of(
            "'core' cannot be combined with membership changes, during which the required quorum"
                + " is unknown")
        : Optional.empty();
  }
}
