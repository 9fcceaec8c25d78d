package dev.faultline.simulation;

/**
 * A {@link Protocol} that runs the user's classes itself, instead of finding plugins among them.
 */
public interface ClassPathAwareProtocol {

  /** Returns the class loader that provides the services of any protocol. */
  static ClassLoader loaderOf(Protocol<?> protocol) {
    return protocol instanceof ClassPathAwareProtocol aware
        ? aware.classLoader()
        : protocol.getClass().getClassLoader();
  }

  /** Returns a copy of the protocol that uses the class path of this loader. */
  Protocol<?> withClassPathOf(ClassLoader loader);

  /** Returns the loader of the user's classes, which may provide services. */
  ClassLoader classLoader();
}
