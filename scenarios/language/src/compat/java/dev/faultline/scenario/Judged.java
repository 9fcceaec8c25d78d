package dev.faultline.scenario;

import dev.faultline.service.Service;
import dev.faultline.simulation.Deployment;
import java.util.List;
import java.util.Optional;

/**
 * @deprecated Use {@link AvailableChecks}.
 */
@Deprecated
public record Judged(
    String protocol,
    List<String> rules,
    List<String> ofService,
    boolean hasModel,
    boolean isLinearizable) {
  public static Judged of(String protocol, Deployment<?> deployment, Optional<Service> service) {
    AvailableChecks checks = AvailableChecks.of(protocol, deployment, service);
    return new Judged(
        protocol, checks.rules(), checks.ofService(), checks.hasModel(), checks.isLinearizable());
  }

  public List<Check> usual() {
    return new AvailableChecks(protocol, rules, ofService, hasModel, isLinearizable).usual();
  }
}
