package dev.faultline.protocols.tcc.system;

import dev.faultline.protocols.business.WorkflowConfigWarnings;
import dev.faultline.protocols.business.WorkflowProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.tcc.FlawTrackingTccRules;
import dev.faultline.protocols.tcc.TccConfig;
import dev.faultline.protocols.tcc.TccRules;
import dev.faultline.protocols.tcc.flawed.TccFlaw;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The protocol {@code try-confirm-cancel}. */
@BuiltInProtocol(TccProtocol.NAME)
public final class TccProtocol extends WorkflowProtocol<TccConfig> implements Protocol<TccConfig> {
  static final String NAME = "try-confirm-cancel";

  public TccProtocol() {
    super(
        ProtocolSpec.named(
                NAME,
                "Long-running transactions that first reserve at all services, and are then"
                    + " confirmed or cancelled: n1 coordinates, and the other servers run the services"
                    + " (Pardon and Pautasso, WS-REST 2014).")
            .flaws(TccFlaw.values(), TccFlaw::flaw, TccFlaw::rules));
  }

  @Override
  public TccConfig defaults() {
    return TccConfig.DEFAULT;
  }

  @Override
  public TccConfig defaults(Duration roundTrip) {
    return TccConfig.fitting(roundTrip);
  }

  @Override
  public List<InactiveSetting> inactiveSettings(TccConfig config, RunSettings run) {
    return WorkflowConfigWarnings.inactiveAtOnce(config.business());
  }

  @Override
  public void checkUpgrade(TccConfig config, TccConfig upgraded) {
    config.business().requireSame(upgraded.business());
  }

  @Override
  public Deployment<?> deploy(TccConfig config, List<NodeId> nodes, Optional<String> flaw) {
    return new TccDeployment(config, nodes, rules(flaw, TccRules::new));
  }

  @Override
  public Optional<Deployment<?>> deployComparing(
      TccConfig config, List<NodeId> nodes, Consumer<String> differs) {
    TccRules rules = new FlawTrackingTccRules(variants(TccRules.class, differs));
    return Optional.of(new TccDeployment(config, nodes, rules));
  }
}
