package dev.faultline.simulation;

import java.util.List;

/**
 * A {@link Protocol} to which a class path can add parts, through {@link java.util.ServiceLoader}.
 *
 * @param <E> the interface of such a part
 */
public interface Extensible<E> {
  /** The interface, after which the file in {@code META-INF/services} is named. */
  Class<E> extensionPoint();

  /**
   * The same protocol with these parts.
   *
   * @throws IllegalArgumentException when one cannot be used, saying why
   */
  Protocol<?> extendedBy(List<E> extensions);
}
