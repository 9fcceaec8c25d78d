package dev.faultline.program.loader;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.ProcessKilledError;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.rewrite.ClassHierarchy;
import dev.faultline.program.rewrite.GuestRewriter;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Collections;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/** The application class loader of one process at a time. */
public final class GuestClassLoader extends URLClassLoader {

  /** A program that generates classes with random names would otherwise fill the metaspace. */
  private static final int MAX_UNDEFINED_CLASSES = 500;

  static {
    registerAsParallelCapable();
  }

  /** A class with static state, and the methods that initialize and reset it. */
  record StatefulClass(
      Class<?> type, List<Integer> interfaces, MethodHandle initializer, MethodHandle reset) {}

  final ClassPath path;
  final GeneratedClasses generated = new GeneratedClasses();

  private final Map<Class<?>, Integer> ids = new HashMap<>();
  private final Map<Integer, StatefulClass> stateful = new HashMap<>();
  private final Map<Class<?>, StatefulClass> statefulGenerated = new HashMap<>();
  private boolean hasConflict;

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
    byte[] bytes = file.code();
    Class<?> type = defineClass(name, bytes, 0, bytes.length, file.source());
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
      return link(
          Class.forName(name, true, this),
          path.hierarchy.interfacesToInitialize(name.replace('.', '/')));
    } catch (ClassNotFoundException e) {
      throw new LinkageError(name, e);
    }
  }

  StatefulClass stateful(Class<?> generatedClass) {
    return statefulGenerated.computeIfAbsent(
        generatedClass, type -> RealMachineAccess.call(() -> link(type, List.of())));
  }

  private static StatefulClass link(Class<?> type, List<Integer> interfaces) {
    try {
      MethodType signature = MethodType.methodType(void.class);
      return new StatefulClass(
          type,
          interfaces,
          JdkInternals.trustedLookup().findStatic(type, GuestRewriter.INITIALIZER, signature),
          JdkInternals.trustedLookup().findStatic(type, GuestRewriter.RESET, signature));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(type.getName(), e);
    }
  }

  /** Returns whether it has generated classes that its process has not defined. */
  public boolean mayConflict() {
    return generated.countUndefined() > 0;
  }

  /** Returns whether such a class has made its process differ from one with a new loader. */
  public boolean hasConflict() {
    return hasConflict;
  }

  /** Notes a conflict, and returns the error that ends the process. */
  Error conflict(SimulatedKernel kernel, Class<?> type, String reason) {
    hasConflict = true;
    RealMachineAccess.call(() -> {
      path.excludeFromReuse(type.getName(), reason);
      return type;
    });
    kernel.kill();
    return new ProcessKilledError();
  }

  /** Returns its classes to their uninitialized state, and whether a process may reuse them. */
  boolean reset() {
    boolean isReusable = generated.countUndefined() <= MAX_UNDEFINED_CLASSES;
    ResourceBundle.clearCache(this);
    JdkInternals.classAssertionStatus(this, null);
    stateful.values().forEach(GuestClassLoader::resetStatics);
    statefulGenerated.values().forEach(GuestClassLoader::resetStatics);
    for (Class<?> type : JdkInternals.definedClasses(this)) {
      ReflectionCaches.clear(type);
      if (generated.contains(type)) {
        isReusable &= !path.isExcludedFromReuse(type);
      } else if (Proxy.isProxyClass(type)) {
        ReflectionCaches.clearProxyMethods(type);
      } else if (isReusable && !ids.containsKey(type)) {
        // It was defined in a host section, so it is not rewritten and cannot be reset.
        path.excludeFromReuse(type.getName(), "while the JDK links or initializes a class");
        isReusable = false;
      }
    }
    generated.undefineAll();
    return isReusable;
  }

  private static void resetStatics(StatefulClass each) {
    try {
      each.reset().invokeExact();
    } catch (Throwable thrown) {
      throw new IllegalStateException("cannot reset the static state of " + each.type(), thrown);
    }
  }
}
