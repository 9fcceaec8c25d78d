package dev.faultline.protocols.threephase.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.protocols.client.Waits;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.threephase.FlawTrackingThreePhaseRules;
import dev.faultline.protocols.threephase.ThreePhaseConfig;
import dev.faultline.protocols.threephase.ThreePhaseRules;
import dev.faultline.protocols.threephase.flawed.ThreePhaseFlaw;
import dev.faultline.protocols.transactions.TransactionMapper;
import dev.faultline.protocols.transactions.commitment.InDoubtTimeCollector;
import dev.faultline.protocols.transactions.commitment.LockWaitCollector;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The protocol {@code three-phase-commit}. */
@BuiltInProtocol(ThreePhaseProtocol.NAME)
public final class ThreePhaseProtocol extends DeclaredProtocol<ThreePhaseConfig>
    implements Protocol<ThreePhaseConfig> {
  static final String NAME = "three-phase-commit";

  public ThreePhaseProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Distributed transactions by three-phase commit: a failed coordinator does not block them, as long as"
                    + " message delays are bounded (Skeen, SIGMOD 1981; Bernstein, Hadzilacos and Goodman"
                    + " 1987).")
            .services(TransactionMapper.SERVICES.toArray(String[]::new))
            .flaws(ThreePhaseFlaw.values(), ThreePhaseFlaw::flaw, ThreePhaseFlaw::rules));
  }

  @Override
  public ThreePhaseConfig defaults() {
    return ThreePhaseConfig.DEFAULT;
  }

  @Override
  public ThreePhaseConfig defaults(Duration roundTrip) {
    return ThreePhaseConfig.fitting(roundTrip);
  }

  @Override
  public ThreePhaseConfig adaptDefaults(ThreePhaseConfig config, Set<String> stated) {
    Duration heartbeat = config.heartbeat();
    return Waits.lengthened(
        config, "failureTimeout", stated, heartbeat.plusNanos(1), heartbeat.multipliedBy(5));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return List.of(
        InDoubtTimeCollector.WHILE_DOWN, TerminationCollector.TAKEOVER, LockWaitCollector.ABORTED);
  }

  @Override
  public void check(ThreePhaseConfig config) {
    if (config.failureTimeout().compareTo(config.heartbeat()) <= 0) {
      throw new IllegalArgumentException(
          "failureTimeout must be longer than heartbeat, "
              + Durations.format(config.heartbeat())
              + ", got "
              + Durations.format(config.failureTimeout()));
    }
  }

  @Override
  public Deployment<?> deploy(ThreePhaseConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return deploy(config, nodes, rules(flaw, ThreePhaseRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      ThreePhaseConfig config, List<NodeId> nodes, Consumer<String> differs) {
    ThreePhaseRules rules =
        new FlawTrackingThreePhaseRules(variants(ThreePhaseRules.class, differs));
    return Optional.of(deploy(config, nodes, rules));
  }

  private static Deployment<?> deploy(
      ThreePhaseConfig config, List<NodeId> nodes, ThreePhaseRules rules) {
    if (nodes.size() < 2) {
      throw new IllegalArgumentException(
          NAME + " needs a coordinator and at least one participant, so at least two servers");
    }
    return ThreePhaseDeployment.of(config, nodes, rules);
  }
}
