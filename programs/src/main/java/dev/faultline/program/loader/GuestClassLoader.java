package dev.faultline.program.loader;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.rewrite.ClassHierarchy;
import dev.faultline.program.rewrite.GuestRewriter;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The application class loader of one process at a time. */
public final class GuestClassLoader extends URLClassLoader {

  /** The fields of {@code Class} that can hold objects of a process, such as its enum constants. */
  private static final long[] CLASS_CACHES =
      Stream.of(
              "reflectionData",
              "cachedConstructor",
              "enumConstants",
              "enumConstantDirectory",
              "annotationData",
              "annotationType",
              "classValueMap")
          .mapToLong(name -> JdkInternals.fieldOffset(JdkInternals.unsafe(), Class.class, name))
          .toArray();

  static {
    registerAsParallelCapable();
  }

  /** A class with static state, and the methods that initialize and reset it. */
  record StatefulClass(
      Class<?> type, List<Integer> interfaces, MethodHandle initializer, MethodHandle reset) {}

  final ClassPath path;

  private final Map<Class<?>, Integer> ids = new HashMap<>();
  private final Map<Integer, StatefulClass> stateful = new HashMap<>();
  private boolean isReusable = true;

  GuestClassLoader(ClassPath path) {
    super(new URL[0], getPlatformClassLoader());
    this.path = path;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    return RealMachineAccess.call(() -> {
      Class<?> loaded = findLoadedClass(name);
      if (loaded != null) {
        return loaded;
      }
      return ClassPath.isShared(name) ? getSystemClassLoader().loadClass(name) : define(name);
    });
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    ClassPath.ClassFile file = path.find(name).orElseThrow(() -> new ClassNotFoundException(name));
    if (file.manifest() != null && getDefinedPackage(ClassPath.packageOf(name)) == null) {
      definePackage(ClassPath.packageOf(name), file.manifest(), file.source().getLocation());
    }
    byte[] bytes = file.code().bytes();
    Class<?> type = defineClass(name, bytes, 0, bytes.length, file.source());
    isReusable &= file.code().isReusable();
    ids.put(type, path.hierarchy.id(name.replace('.', '/')));
    return type;
  }

  @Override
  public URL[] getURLs() {
    return path.resources.getURLs();
  }

  @Override
  public @Nullable URL findResource(String name) {
    return RealMachineAccess.<@Nullable URL, RuntimeException>call(
        () -> path.resources.findResource(name));
  }

  @Override
  public Enumeration<URL> findResources(String name) throws IOException {
    return RealMachineAccess.call(
        () -> Collections.enumeration(Collections.list(path.resources.findResources(name))));
  }

  /** Jar files are cached for all processes, so a guest must not close them. */
  @Override
  public void close() {}

  int idOf(@Nullable Class<?> type) {
    return ids.getOrDefault(type, ClassHierarchy.STATELESS);
  }

  StatefulClass stateful(int id) {
    return stateful.computeIfAbsent(
        id, first -> RealMachineAccess.call(() -> link(path.hierarchy.binaryName(id))));
  }

  private StatefulClass link(String name) {
    try {
      Class<?> type = Class.forName(name, true, this);
      MethodType signature = MethodType.methodType(void.class);
      return new StatefulClass(
          type,
          path.hierarchy.interfacesToInitialize(name.replace('.', '/')),
          JdkInternals.trustedLookup().findStatic(type, GuestRewriter.INITIALIZER, signature),
          JdkInternals.trustedLookup().findStatic(type, GuestRewriter.RESET, signature));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(name, e);
    }
  }

  void preventReuse() {
    isReusable = false;
  }

  /** Returns its classes to their uninitialized state, unless that is impossible. */
  boolean reset() {
    ResourceBundle.clearCache(this);
    for (StatefulClass each : stateful.values()) {
      try {
        each.reset().invokeExact();
      } catch (Throwable thrown) {
        throw new IllegalStateException("cannot reset the static state of " + each.type(), thrown);
      }
    }
    for (Class<?> type : ids.keySet()) {
      for (long cache : CLASS_CACHES) {
        JdkInternals.putReference(JdkInternals.unsafe(), type, cache, null);
      }
    }
    return isReusable;
  }
}
