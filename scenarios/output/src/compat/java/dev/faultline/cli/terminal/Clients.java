package dev.faultline.cli.terminal;

import dev.faultline.execution.ClientLoadDiagnostics;
import dev.faultline.metrics.ClientLoad;
import java.util.Optional;

/**
 * @deprecated Use {@link ClientLoadDiagnostics}.
 */
@Deprecated
public final class Clients {
  private Clients() {}

  public static Optional<String> inAll(long neverStarted) {
    return ClientLoadDiagnostics.inAll(neverStarted);
  }

  public static Optional<String> warning(ClientLoad load) {
    return ClientLoadDiagnostics.warning(load);
  }
}
