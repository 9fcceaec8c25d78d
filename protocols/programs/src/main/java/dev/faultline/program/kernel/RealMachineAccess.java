package dev.faultline.program.kernel;

import dev.faultline.program.bridge.InstrumentationHooks;
import org.jspecify.annotations.Nullable;

/** Runs code that has to see the real machine; see {@link InstrumentationHooks#enterHost}. */
public final class RealMachineAccess {
  private RealMachineAccess() {}

  public interface Action<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  public static <T extends @Nullable Object, E extends Exception> T call(Action<T, E> action)
      throws E {
    InstrumentationHooks.enterHost();
    try {
      return action.run();
    } finally {
      InstrumentationHooks.exitHost();
    }
  }
}
