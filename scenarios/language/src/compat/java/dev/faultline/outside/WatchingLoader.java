package dev.faultline.outside;

import java.net.URL;

/**
 * @deprecated Use {@link InstrumentingClassLoader}.
 */
@Deprecated
public final class WatchingLoader extends InstrumentingClassLoader {
  public WatchingLoader(URL[] roots, ClassLoader parent) {
    super(roots, parent);
  }
}
