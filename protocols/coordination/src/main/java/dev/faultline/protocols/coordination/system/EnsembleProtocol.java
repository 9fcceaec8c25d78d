package dev.faultline.protocols.coordination.system;

import dev.faultline.protocols.coordination.EnsembleConfig;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Protocol;
import java.time.Duration;
import java.util.Set;

/** The base class of protocols that have no settings beyond those of their coordination service. */
public abstract class EnsembleProtocol extends DeclaredProtocol<EnsembleConfig>
    implements Protocol<EnsembleConfig> {
  protected EnsembleProtocol(ProtocolSpec spec) {
    super(spec);
  }

  @Override
  public EnsembleConfig defaults() {
    return EnsembleConfig.DEFAULT;
  }

  @Override
  public EnsembleConfig defaults(Duration roundTrip) {
    return EnsembleConfig.fitting(roundTrip);
  }

  @Override
  public EnsembleConfig adaptDefaults(EnsembleConfig config, Set<String> stated) {
    return config.withFittingLease(config, stated);
  }

  @Override
  public void check(EnsembleConfig config) {
    config.check();
  }

  @Override
  public void checkUpgrade(EnsembleConfig config, EnsembleConfig upgraded) {
    config.checkUpgrade(upgraded);
  }
}
