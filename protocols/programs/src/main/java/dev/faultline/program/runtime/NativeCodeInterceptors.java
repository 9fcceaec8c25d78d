package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.NoticeKind;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A machine without native libraries, whose C library only manages memory. The types of {@code
 * java.lang.foreign} appear as {@code Object}, because they are a preview in Java 21.
 */
@SuppressWarnings("DoNotCallSuggester") // Some handlers only refuse.
public final class NativeCodeInterceptors {

  /** The address of a function is its position here, from 1. */
  private static final List<String> FUNCTIONS = List.of("malloc", "calloc", "realloc", "free");

  private final SimulatedKernel kernel;
  private final MemoryInterceptors memory;
  private final List<String> libraries = new ArrayList<>();

  public NativeCodeInterceptors(SimulatedKernel kernel, MemoryInterceptors memory) {
    this.kernel = kernel;
    this.memory = memory;
  }

  @InterceptsJdkMethod({"java.lang.Runtime.load0", "java.lang.Runtime.loadLibrary0"})
  void loadLibrary(Runtime runtime, Class<?> caller, String name) {
    noticeLibrary(name);
    throw new UnsatisfiedLinkError("the native library " + name + " is not simulated");
  }

  @InterceptsJdkMethod("java.lang.foreign.SymbolLookup.libraryLookup")
  void lookUpLibrary(Object nameOrPath) {
    requireAvailable();
    noticeLibrary(nameOrPath.toString());
    throw new IllegalArgumentException("Cannot open library: " + nameOrPath);
  }

  /**
   * A library that is not found is often unpacked to a file with a random suffix, and tried again.
   */
  private void noticeLibrary(String nameOrPath) {
    String name = nameOrPath.replaceAll(".*/(lib)?|\\d{5,}|\\.so$", "");
    if (libraries.stream().noneMatch(known -> known.startsWith(name))) {
      libraries.add(name);
      kernel.calls().notice(NoticeKind.NATIVE_LIBRARY, name);
    }
  }

  @InterceptsJdkMethod("java.lang.foreign.Linker.nativeLinker")
  void linker() {
    requireAvailable();
    throw new RunOriginalMethodException();
  }

  private void requireAvailable() {
    if (kernel.calls().isUnavailable()) {
      throw kernel.unsupported("native code");
    }
  }

  @InterceptsJdkMethod("jdk.internal.foreign.SystemLookup.find")
  Optional<Object> findFunction(Object lookup, String name) {
    if (!FUNCTIONS.contains(name)) {
      kernel.calls().notice(NoticeKind.NATIVE_FUNCTION, name);
      return Optional.empty();
    }
    return Optional.of(JdkInternals.segment(FUNCTIONS.indexOf(name) + 1, 0));
  }

  /** Returns a handle that takes the address of a function, and then its arguments. */
  @InterceptsJdkMethod("jdk.internal.foreign.abi.AbstractLinker.downcallHandle0")
  MethodHandle link(Object linker, Object descriptor) throws ReflectiveOperationException {
    return RealMachineAccess.call(() -> {
      MethodType type =
          JdkInternals.methodType(descriptor)
              .insertParameterTypes(0, Class.forName("java.lang.foreign.MemorySegment"));
      MethodType generic = MethodType.methodType(Object.class, Class.class, Object[].class);
      return MethodHandles.explicitCastArguments(
          MethodHandles.lookup()
              .bind(this, "call", generic)
              .bindTo(type.returnType())
              .asCollector(Object[].class, type.parameterCount()),
          type);
    });
  }

  @SuppressWarnings("UnusedMethod") // Called through a handle.
  private Object call(Class<?> resultType, Object[] arguments) {
    long function = number(arguments[0]);
    long result =
        switch (function > 0 && function <= FUNCTIONS.size()
            ? FUNCTIONS.get((int) function - 1)
            : "") {
          case "malloc" -> memory.resize(0, number(arguments[1]));
          case "calloc" -> memory.resize(0, number(arguments[1]) * number(arguments[2]));
          case "realloc" -> memory.resize(number(arguments[1]), number(arguments[2]));
          case "free" -> memory.resize(number(arguments[1]), 0);
          default -> throw kernel.unsupported("native code");
        };
    return resultType.isPrimitive() ? result : JdkInternals.segment(result, 0);
  }

  private static long number(Object numberOrSegment) {
    return numberOrSegment instanceof Number number
        ? number.longValue()
        : JdkInternals.segmentAddress(numberOrSegment);
  }
}
