package dev.faultline.campaign.tolerance;

import dev.faultline.scenario.Protocols;
import java.util.List;

/**
 * @deprecated Use {@link FaultToleranceTester}.
 */
@Deprecated
public final class Trials extends FaultToleranceTester {
  public Trials(
      String protocol, int servers, List<String> settings, Protocols protocols, int seeds) {
    super(protocol, servers, settings, protocols, seeds);
  }
}
