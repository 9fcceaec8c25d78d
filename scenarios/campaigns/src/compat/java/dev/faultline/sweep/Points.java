package dev.faultline.sweep;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * @deprecated Use {@link SweepPointLoader}.
 */
@Deprecated
public final class Points extends SweepPointLoader {
  public Points(Protocols protocols, String code) {
    super(protocols, code);
  }

  public Points(Protocols protocols, String code, Consumer<String> remarks) {
    super(protocols, code, remarks);
  }

  public Points(Protocols protocols, Function<Scenario, String> code, Consumer<String> remarks) {
    super(protocols, code, remarks);
  }
}
