package dev.faultline.simulation.loading;

import dev.faultline.simulation.Protocol;
import java.util.List;

/**
 * A {@link Protocol} that accepts plugins found through {@link java.util.ServiceLoader}.
 *
 * @param <E> the plugin interface
 */
public interface Extensible<E> {
  /** Returns the plugin interface, which names the file in {@code META-INF/services}. */
  Class<E> extensionPoint();

  /**
   * Returns a copy of the protocol that uses these plugins.
   *
   * @throws IllegalArgumentException if a plugin cannot be used; the message says why
   */
  Protocol<?> extendedBy(List<E> extensions);
}
