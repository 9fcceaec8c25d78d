package dev.faultline.outside;

import java.io.IOException;
import java.net.JarURLConnection;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.jar.JarFile;
import org.jspecify.annotations.Nullable;

/**
 * Loads users' classes for one of many commands in a JVM. Closing it releases its jars and stops
 * the loops in its classes: the JVM cannot kill a thread, so an endless loop would otherwise occupy
 * a core, and keep the classes loaded, until the JVM exits.
 */
public final class DisposableClassLoader extends InstrumentingClassLoader {
  static {
    registerAsParallelCapable();
  }

  /** The JDK caches these by URL until they are closed, even if the file is replaced. */
  private final Set<JarFile> jars = ConcurrentHashMap.newKeySet();

  private volatile boolean closed;

  /** Creates a loader for jars and folders; the parent must be able to see Faultline. */
  public DisposableClassLoader(URL[] roots, ClassLoader parent) {
    super(roots, parent);
  }

  /** Called before each backward jump of a class; see {@link LoopInstrumenter}. */
  public static void checkOpen(Class<?> caller) {
    if (caller.getClassLoader() instanceof DisposableClassLoader loader && loader.closed) {
      throw new CancellationException("the class loader of " + caller.getName() + " is closed");
    }
  }

  @Override
  public @Nullable URL findResource(String name) {
    URL resource = super.findResource(name);
    if (resource != null) {
      rememberJar(resource);
    }
    return resource;
  }

  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    List<URL> resources = Collections.list(super.findResources(name));
    resources.forEach(this::rememberJar);
    return Collections.enumeration(resources);
  }

  private void rememberJar(URL resource) {
    try {
      if (resource.openConnection() instanceof JarURLConnection jar) {
        jars.add(jar.getJarFile());
      }
    } catch (IOException e) {
      // Nothing was cached, and whoever reads the resource gets the error.
    }
  }

  @Override
  byte[] instrument(byte[] classFile) {
    return LoopInstrumenter.rewritten(super.instrument(classFile));
  }

  @Override
  public void close() throws IOException {
    closed = true;
    super.close();
    for (JarFile jar : jars) {
      jar.close();
    }
  }
}
