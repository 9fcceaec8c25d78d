package dev.faultline.sweep;

import dev.faultline.scenario.Protocols;

/**
 * @deprecated Use {@link SweepPointLoader}.
 */
@Deprecated
public final class Points extends SweepPointLoader {
  public Points(Protocols protocols, String code) {
    super(protocols, code);
  }
}
