package dev.faultline.library;

import dev.faultline.scenario.Protocols;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.external.ExternalProcessConfig;
import java.util.List;

/** The installed protocols that run without code of the user's. */
public final class BuiltInModels {

  private BuiltInModels() {}

  public static List<String> names() {
    return Protocols.installed().all().stream()
        .filter(protocol -> !(protocol.defaults() instanceof ExternalProcessConfig))
        .map(Protocol::name)
        .toList();
  }
}
