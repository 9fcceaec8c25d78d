package dev.faultline.program.bridge;

import java.lang.invoke.MethodHandle;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Hides rewriting from reflection, fixes the order of members, and initializes guests' classes. */
public final class ReflectionAdvice {

  /**
   * The modifier that replaces {@code final} on a guest's static field, so that it can be reset.
   */
  public static final int WAS_FINAL = Modifier.TRANSIENT;

  private static final String NO_ADDRESS = "/0x0000000000000000";

  private ReflectionAdvice() {}

  /** The JVM orders methods by the addresses of their names. */
  private static final class BySignature implements Comparator<Executable> {
    @Override
    public int compare(Executable one, Executable other) {
      int order = one.getName().compareTo(other.getName());
      return order != 0 ? order : types(one).compareTo(types(other));
    }

    private static String types(Executable member) {
      String parameters = Arrays.toString(member.getParameterTypes());
      return member instanceof Method method
          ? parameters.concat(method.getReturnType().getName())
          : parameters;
    }
  }

  @BytecodeAdvice(insteadOf = "java.lang.Class.getDeclaredMethods0")
  public static Method[] declaredMethods(Class<?> type, boolean publicOnly) {
    Method[] methods = original(JdkInternals.declaredMethods(type, publicOnly));
    OriginalModifiers.restore(type, methods);
    Arrays.sort(methods, new BySignature());
    return methods;
  }

  @BytecodeAdvice(insteadOf = "java.lang.Class.getDeclaredConstructors0")
  public static Constructor<?>[] declaredConstructors(Class<?> type, boolean publicOnly) {
    Constructor<?>[] constructors = JdkInternals.declaredConstructors(type, publicOnly);
    Arrays.sort(constructors, new BySignature());
    return constructors;
  }

  @BytecodeAdvice(insteadOf = "java.lang.Class.getDeclaredFields0")
  public static Field[] declaredFields(Class<?> type, boolean publicOnly) {
    Field[] fields = original(JdkInternals.declaredFields(type, publicOnly));
    for (Field field : fields) {
      int modifiers = field.getModifiers();
      if (Modifier.isStatic(modifiers)
          && (modifiers & WAS_FINAL) != 0
          && type.getClassLoader() != null) {
        JdkInternals.modifiers(field, (modifiers & ~WAS_FINAL) | Modifier.FINAL);
      }
    }
    OriginalModifiers.restore(type, fields);
    return fields;
  }

  private static <M extends Member> M[] original(M[] members) {
    int count = 0;
    for (M member : members) {
      if (!member.isSynthetic()
          || !(member.getName().startsWith(InstrumentationHooks.PREFIX)
              || (member instanceof Method && member.getName().equals("hashCode")))) {
        members[count++] = member;
      }
    }
    return Arrays.copyOf(members, count);
  }

  @BytecodeAdvice(insteadOf = "java.lang.Class.forName0")
  public static Class<?> forName(
      String name, boolean initialize, ClassLoader loader, Class<?> caller)
      throws ClassNotFoundException {
    Class<?> type;
    try {
      type = JdkInternals.forName(name, initialize, loader, caller);
      if (GeneratedClassAdvice.isUndefined(type)) {
        throw new ClassNotFoundException(name);
      }
    } catch (ClassNotFoundException e) {
      // The stack must not show whether an earlier process has generated the class.
      if (InstrumentationHooks.isInGuest() && loader == ClassLoader.getSystemClassLoader()) {
        e.fillInStackTrace();
      }
      throw e;
    }
    if (initialize) {
      initialize(null, type);
    }
    return type;
  }

  @BytecodeAdvice(
      before = {
        "jdk.internal.misc.Unsafe.ensureClassInitialized",
        "sun.misc.Unsafe.allocateInstance",
        "java.lang.invoke.MethodHandles$Lookup.findStaticVarHandle",
        "java.lang.invoke.MethodHandles$Lookup.findStaticGetter",
        "java.lang.invoke.MethodHandles$Lookup.findStaticSetter"
      })
  public static void initialize(@Nullable Object receiver, @Nullable Class<?> type) {
    if (type != null && InstrumentationHooks.isInGuest()) {
      InstrumentationHooks.guest.initialize(type);
    }
  }

  /** The JDK skips its own initialization of a class that an earlier process has used. */
  @BytecodeAdvice(
      before = "jdk.internal.reflect.MethodHandleAccessorFactory.ensureClassInitialized")
  public static void initializeForAccess(Class<?> type) {
    initialize(null, type);
  }

  @BytecodeAdvice(
      before = {
        "java.lang.invoke.MethodHandles$Lookup.unreflectField",
        "java.lang.invoke.MethodHandles$Lookup.unreflectVarHandle"
      })
  public static void initializeForHandle(Object lookup, Field field) {
    if (Modifier.isStatic(field.getModifiers())) {
      initialize(null, field.getDeclaringClass());
    }
  }

  /** Netty, for one, searches the stack for a static initializer. */
  @BytecodeAdvice(
      after = {
        "java.lang.StackTraceElement.getMethodName",
        "java.lang.StackFrameInfo.getMethodName"
      })
  public static String originalMethodName(String name) {
    return (InstrumentationHooks.PREFIX + "clinit").equals(name) ? "<clinit>" : name;
  }

  /** The name of a hidden class, such as a lambda's, ends with its address. */
  @BytecodeAdvice(after = "java.lang.Class.getName")
  public static String withoutAddress(String name, Class<?> type) {
    int slash = name.length() - NO_ADDRESS.length();
    return slash > 0 && name.charAt(slash) == '/' && InstrumentationHooks.isInGuest()
        ? name.substring(0, slash).concat(NO_ADDRESS)
        : name;
  }

  /**
   * The JDK numbers proxy classes in the order of their creation, which depends on earlier runs. A
   * loader has one for each list of interfaces, so 48 bits of that list's FNV-1a hash are unique.
   */
  @BytecodeAdvice(before = "java.lang.reflect.Proxy$ProxyBuilder.defineProxyClass")
  public static void numberProxyClass(Object context, List<Class<?>> interfaces) {
    long hash = 0xcbf29ce484222325L;
    for (Class<?> each : interfaces) {
      String descriptor = each.descriptorString();
      for (int i = 0; i < descriptor.length(); i++) {
        hash = (hash ^ descriptor.charAt(i)) * 0x100000001b3L;
      }
    }
    JdkInternals.nextProxyClassNumber().set(hash >>> 16);
  }

  /** Makes it {@code jdk.proxy1} for all loaders; a module's name is unique only in its loader. */
  @BytecodeAdvice(before = "java.lang.reflect.Proxy$ProxyBuilder.getDynamicModule")
  public static void numberProxyModule() {
    JdkInternals.lastProxyModuleNumber().set(0);
  }

  /**
   * The clocks and the current thread are native, so handles and reflection need the advice too.
   */
  @BytecodeAdvice(after = "java.lang.invoke.MethodHandles$Lookup.findStatic")
  public static MethodHandle advised(
      MethodHandle handle, Object lookup, Class<?> owner, String name)
      throws ReflectiveOperationException {
    if (owner != System.class && owner != Thread.class) {
      return handle;
    }
    return switch (name) {
      case "nanoTime", "currentTimeMillis" ->
          JdkInternals.trustedLookup().findStatic(ClockAdvice.class, name, handle.type());
      case "identityHashCode" ->
          JdkInternals.trustedLookup().findStatic(ObjectIdentityAdvice.class, name, handle.type());
      case "currentThread" ->
          JdkInternals.trustedLookup().findStatic(ThreadAdvice.class, name, handle.type());
      default -> handle;
    };
  }

  @BytecodeAdvice(after = "java.lang.invoke.MethodHandles$Lookup.unreflect")
  public static MethodHandle advised(MethodHandle handle, Object lookup, Method method)
      throws ReflectiveOperationException {
    return advised(handle, lookup, method.getDeclaringClass(), method.getName());
  }
}
