package dev.faultline.fault;

import java.util.Optional;

/** Recognizes rolling restarts in both of their forms: timed, and {@link GatedRollingRestart}. */
public final class RollingRestarts {
  private RollingRestarts() {}

  /** Returns the rolling restart that an effect stands for, if any. */
  public static Optional<Effect.RollingRestart> in(Effect effect) {
    return switch (effect) {
      case Effect.RollingRestart timed -> Optional.of(timed);
      case GatedRollingRestart gated -> Optional.of(gated.restart());
      default -> Optional.empty();
    };
  }

  /** Returns the crash, kill or stop of a rolling restart, and any other effect unchanged. */
  public static Effect stepOf(Effect effect) {
    return in(effect).map(Effect.RollingRestart::each).orElse(effect);
  }
}
