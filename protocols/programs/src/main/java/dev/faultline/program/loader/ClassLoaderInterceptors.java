package dev.faultline.program.loader;

import dev.faultline.program.bridge.InstrumentationHooks;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.rewrite.GuestRewriter.Origin;
import java.nio.ByteBuffer;
import java.security.ProtectionDomain;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;

/** Rewrites the classes that a guest defines itself. */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls handlers.
public final class ClassLoaderInterceptors {

  private static final String LOADER = "java.lang.ClassLoader.";

  /** Without its first package, because libraries also shade it. */
  private static final String BYTE_BUDDY_DISPATCHERS =
      ".bytebuddy.utility.dispatcher.JavaDispatcher$DynamicClassLoader";

  // The flags of defineClass0.
  private static final int HIDDEN_CLASS = 2;
  private static final int STRONG_LOADER_LINK = 4;

  private final SimulatedKernel kernel;
  private final GuestClassLoader application;

  /** The result of the latest rewriting, whose definition is intercepted in turn. */
  private byte @Nullable [] rewritten;

  public ClassLoaderInterceptors(SimulatedKernel kernel, GuestClassLoader application) {
    this.kernel = kernel;
    this.application = application;
  }

  @InterceptsJdkMethod(LOADER + "getSystemClassLoader")
  ClassLoader systemLoader() {
    return application;
  }

  @InterceptsJdkMethod(LOADER + "defineClass1")
  Class<?> define(
      ClassLoader loader,
      String name,
      byte[] bytes,
      int offset,
      int length,
      ProtectionDomain domain,
      String source) {
    if ("__dynamic_proxy__".equals(source) || runsOriginal(loader, bytes)) {
      throw new RunOriginalMethodException();
    }
    return define(
        loader,
        Arrays.copyOfRange(bytes, offset, offset + length),
        domain,
        code -> JdkInternals.defineClass(loader, name, code, 0, code.length, domain, source));
  }

  @InterceptsJdkMethod(LOADER + "defineClass2")
  Class<?> define(
      ClassLoader loader,
      String name,
      ByteBuffer buffer,
      int offset,
      int length,
      ProtectionDomain domain,
      String source) {
    byte[] bytes = new byte[length];
    buffer.get(offset, bytes);
    return define(loader, name, bytes, 0, length, domain, source);
  }

  @InterceptsJdkMethod(LOADER + "defineClass0")
  Class<?> define(
      ClassLoader loader,
      Class<?> lookup,
      String name,
      byte[] bytes,
      int offset,
      int length,
      ProtectionDomain domain,
      boolean initialize,
      int flags,
      Object data) {
    // The JDK generates these once for each class that calls a caller-sensitive method
    // reflectively.
    if ((name != null && name.contains("$$InjectedInvoker")) || runsOriginal(loader, bytes)) {
      throw new RunOriginalMethodException();
    }
    byte[] original = Arrays.copyOfRange(bytes, offset, offset + length);
    boolean isHidden = loader == application && (flags & HIDDEN_CLASS) != 0;
    // The loader outlives its processes, and must not keep their hidden classes.
    int options = isHidden ? flags & ~STRONG_LOADER_LINK : flags;
    Function<byte[], Class<?>> definition =
        code ->
            JdkInternals.defineClass(
                loader, lookup, name, code, 0, code.length, domain, initialize, options, data);
    if (isHidden) {
      return definition.apply(rewrite(original, Origin.TRANSIENT));
    }
    Class<?> type = define(loader, original, domain, definition);
    if (initialize) {
      InstrumentationHooks.initializeGenerated(type);
    }
    return type;
  }

  private boolean runsOriginal(@Nullable ClassLoader loader, byte[] bytes) {
    return bytes == rewritten
        || loader == null
        || loader.getClass().getName().startsWith("jdk.internal.")
        || loader.getClass().getName().startsWith("sun.");
  }

  private Class<?> define(
      ClassLoader loader,
      byte[] original,
      ProtectionDomain domain,
      Function<byte[], Class<?>> definition) {
    if (loader != application) {
      if (mayPin(loader)) {
        kernel.scheduler().expectPinning();
      }
      return definition.apply(rewrite(original, Origin.TRANSIENT));
    }
    String name = new ClassReader(original).getClassName().replace('/', '.');
    Class<?> earlier = application.generated.undefined(name).orElse(null);
    if (earlier != null) {
      if (!application.generated.redefine(earlier, original, domain)) {
        throw application.conflict(kernel, earlier, "whose bytes differ between starts");
      }
      return earlier;
    }
    Class<?> type = definition.apply(rewrite(original, Origin.GENERATED));
    application.generated.add(type, original);
    RealMachineAccess.call(() -> {
      if (application.path.find(name).isPresent()) {
        application.path.excludeFromReuse(name, "which is also on the class path");
      }
      return type;
    });
    return type;
  }

  /**
   * Expecting pinning costs a stack walk at each preemption. Byte Buddy always creates one loader
   * that does not need it: its classes have no static initializers, and it loads and locks nothing.
   */
  private boolean mayPin(ClassLoader loader) {
    return !loader.getClass().getName().endsWith(BYTE_BUDDY_DISPATCHERS);
  }

  private byte[] rewrite(byte[] original, Origin origin) {
    rewritten = RealMachineAccess.call(() -> application.path.rewrite(original, origin, false));
    return rewritten;
  }

  /** The original keeps the enum constants of the first process that executes a switch. */
  @InterceptsJdkMethod("java.lang.runtime.SwitchBootstraps$ResolvedEnumLabels.test")
  boolean matchesLabel(Object labels, Integer index, @Nullable Object value) {
    Enum.EnumDesc<?> label = JdkInternals.enumLabels(labels)[index];
    return value instanceof Enum<?> constant
        && constant.name().equals(label.constantName())
        && constant
            .getDeclaringClass()
            .descriptorString()
            .equals(label.constantType().descriptorString());
  }
}
