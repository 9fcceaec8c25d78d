package dev.faultline.program.rewrite;

import dev.faultline.program.bridge.BytecodeAdvice;
import dev.faultline.program.bridge.ClockAdvice;
import dev.faultline.program.bridge.CurrentGuestProcess;
import dev.faultline.program.bridge.DirtySectors;
import dev.faultline.program.bridge.GeneratedClassAdvice;
import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.bridge.MemoryAdvice;
import dev.faultline.program.bridge.ModuleAdvice;
import dev.faultline.program.bridge.ObjectIdentityAdvice;
import dev.faultline.program.bridge.OriginalModifiers;
import dev.faultline.program.bridge.PerProcessLinkage;
import dev.faultline.program.bridge.PerProcessMonitors;
import dev.faultline.program.bridge.ReflectionAdvice;
import dev.faultline.program.bridge.StackTraceAdvice;
import dev.faultline.program.bridge.ThreadAdvice;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Rewrites the classes of the JDK that it runs on, for {@code --patch-module}. */
public final class JdkRewriter {

  private static final List<Class<?>> BRIDGE =
      Stream.of(
              BytecodeAdvice.class,
              ClockAdvice.class,
              CurrentGuestProcess.class,
              MemoryAdvice.class,
              ModuleAdvice.class,
              OriginalModifiers.class,
              StackTraceAdvice.class,
              DirtySectors.class,
              GeneratedClassAdvice.class,
              PerProcessLinkage.class,
              InstrumentationHooks.class,
              PerProcessMonitors.class,
              ObjectIdentityAdvice.class,
              ReflectionAdvice.class,
              ThreadAdvice.class,
              JdkInternals.class)
          .flatMap(type -> Stream.of(type.getNestMembers()))
          .toList();

  /** Like static initializers, these methods do work once for all processes. */
  private static final Set<String> HOST_SECTIONS =
      Set.of(
          "java.lang.invoke.MethodHandleNatives.linkCallSite",
          "java.lang.invoke.MethodHandleNatives.linkMethod",
          "java.lang.invoke.MethodHandleNatives.linkMethodHandleConstant",
          "java.nio.Bits.reserveMemory",
          // These contend for monitors with the JVM's own threads, so they must not switch.
          "java.lang.ref.ReferenceQueue.poll",
          "jdk.internal.ref.Cleaner.add",
          "jdk.internal.ref.Cleaner.remove",
          "jdk.internal.ref.CleanerImpl$CleanableList.insert",
          "jdk.internal.ref.CleanerImpl$CleanableList.remove",
          // Loading and lookups.

          "jdk.internal.loader.BuiltinClassLoader.loadClassOrNull",
          "jdk.internal.loader.BuiltinClassLoader.findClassInModuleOrNull",
          "jdk.internal.loader.BuiltinClassLoader.findResource",
          "jdk.internal.loader.BuiltinClassLoader.findMiscResource",
          "jdk.internal.loader.BuiltinClassLoader.findResourceAsStream",
          "jdk.internal.loader.BootLoader.loadLibrary",
          "jdk.internal.logger.LazyLoggers$LazyLoggerAccessor.wrapped",
          "jdk.internal.logger.LazyLoggers$LazyLoggerAccessor.platform",
          "jdk.internal.logger.LoggerFinderLoader.service",
          "sun.security.jca.ProviderConfig.getProvider",
          "sun.security.jca.JCAUtil.getDefSecureRandom",
          "javax.crypto.JceSecurity.getVerificationResult");

  /** The JDK's classes of which programs keep many instances in hash tables. */
  private static final Set<String> HASHED =
      Set.of(
          "java/lang/Thread",
          "java/net/Socket",
          "java/nio/channels/SelectionKey",
          "java/nio/channels/spi/AbstractInterruptibleChannel",
          "java/util/TimerTask",
          "java/util/concurrent/CompletableFuture",
          "java/util/concurrent/ForkJoinTask",
          "java/util/concurrent/FutureTask");

  /** The JDK's classes that allocate buffers and collections of a size that a guest chooses. */
  private static final Pattern SIZED_BY_CALLER =
      Pattern.compile("java/(io|lang|nio|util|util/concurrent)/[^/]*");

  private final JdkAccessorGenerator accessors = new JdkAccessorGenerator(BRIDGE);
  private final AdviceWeaver advice = new AdviceWeaver();
  private final JdkMethodInterceptor interceptor;
  private final StaticFieldIsolator statics;
  private final Set<String> unseenMembers = new TreeSet<>(HOST_SECTIONS);

  /** Creates a rewriter for these handlers, which generated code identifies by their positions. */
  public JdkRewriter(List<Method> handlers, Set<String> processLocalFields) {
    this.interceptor = new JdkMethodInterceptor(handlers);
    this.statics = new StaticFieldIsolator(processLocalFields);
    unseenMembers.addAll(processLocalFields);
  }

  /** Returns the classes that are added to {@code java.base}, by internal name. */
  public SortedMap<String, byte[]> bridge() throws IOException {
    SortedMap<String, byte[]> classes = new TreeMap<>();
    for (Class<?> each : BRIDGE) {
      try (InputStream in = each.getResourceAsStream("/" + Type.getInternalName(each) + ".class")) {
        ClassNode type = BytecodeHelpers.read(Objects.requireNonNull(in).readAllBytes());
        accessors.implement(type);
        classes.put(type.name, BytecodeHelpers.write(type));
      }
    }
    return classes;
  }

  /** Returns those classes of one module that change, by internal name. */
  public SortedMap<String, byte[]> rewrite(SortedMap<String, byte[]> module) {
    module.forEach((name, bytes) -> {
      if (StaticFieldIsolator.isIsolated(name)) {
        statics.register(BytecodeHelpers.read(bytes));
      }
    });
    SortedMap<String, byte[]> changed = new TreeMap<>();
    module.forEach((name, bytes) -> {
      ClassNode type = BytecodeHelpers.read(bytes);
      if (rewrite(type)) {
        changed.put(name, BytecodeHelpers.write(type));
      }
    });
    return changed;
  }

  private boolean rewrite(ClassNode type) {
    int size = size(type);
    boolean redirected = false;
    StaticFieldIsolator.copyInitializer(type);
    type.fields.forEach(
        field -> unseenMembers.remove(BytecodeHelpers.memberName(type.name, field.name)));
    for (MethodNode method : List.copyOf(type.methods)) {
      String name = BytecodeHelpers.memberName(type.name, method.name);
      boolean isInitializer = method.name.equals("<clinit>");
      redirected |= advice.redirectCalls(type.name, method);
      advice.weaveBody(type.name, method);
      if (!isInitializer) {
        statics.redirectAccesses(method);
      }
      if (isInitializer || HOST_SECTIONS.contains(name)) {
        unseenMembers.remove(name);
        BytecodeHelpers.lockExplicitly(type, method);
        BytecodeHelpers.surround(
            method,
            BytecodeHelpers.list(BytecodeHelpers.hook("enterHost")),
            () -> BytecodeHelpers.list(BytecodeHelpers.hook("exitHost")));
      }
      if (SIZED_BY_CALLER.matcher(type.name).matches()) {
        AllocationRewriter.checkArrays(method);
      }
      if (type.name.equals("java/lang/ClassLoader")) {
        ClassLoaderRewriter.rewrite(method);
      }
      if (StoreRewriter.JDK_CALLERS.contains(type.name)) {
        StoreRewriter.rewrite(method);
      }
      interceptor.intercept(type, method);
    }
    if (HASHED.contains(type.name)) {
      IdentityHashRewriter.addTo(type, true);
    } else if (type.name.equals("java/lang/Class")) {
      IdentityHashRewriter.addToClass(type);
    }
    accessors.expose(type);
    return redirected || size(type) != size;
  }

  private static int size(ClassNode type) {
    return type.methods.stream().mapToInt(method -> method.instructions.size()).sum();
  }

  /** Returns the members that should have been rewritten, but that this JDK does not have. */
  public List<String> missingMembers() {
    return Stream.concat(
            advice.unmatched(),
            Stream.of(accessors.unmatched(), interceptor.unmatched(), unseenMembers)
                .flatMap(Set::stream))
        .toList();
  }
}
