package dev.faultline.program.kernel;

import dev.faultline.program.bridge.Hooks;
import org.jspecify.annotations.Nullable;

/** Runs code that has to see the real machine; see {@link Hooks#enterHost}. */
public final class HostEscape {
  private HostEscape() {}

  public interface Action<T extends @Nullable Object, E extends Exception> {
    T run() throws E;
  }

  public static <T extends @Nullable Object, E extends Exception> T call(Action<T, E> action)
      throws E {
    Hooks.enterHost();
    try {
      return action.run();
    } finally {
      Hooks.exitHost();
    }
  }
}
