package dev.faultline.program.bridge;

import java.lang.invoke.CallSite;
import java.lang.invoke.ConstantCallSite;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A call site or dynamic constant that each process links anew. The JVM would run its bootstrap
 * method once, and hand the resulting objects to all later processes.
 */
public final class PerProcessLinkage {

  private final Class<?> caller;
  private final String name;
  private final MethodType type;
  private final MethodHandle bootstrap;
  private final Object[] arguments;
  private boolean isLinked;
  private @Nullable Object result;

  private PerProcessLinkage(
      MethodHandles.Lookup caller,
      String name,
      MethodType type,
      MethodHandle bootstrap,
      Object[] arguments) {
    this.caller = caller.lookupClass();
    this.name = name;
    this.type = type;
    this.bootstrap = bootstrap;
    this.arguments = arguments;
  }

  /** The bootstrap method of a rewritten call site, which takes the original one. */
  public static CallSite callSite(
      MethodHandles.Lookup caller,
      String name,
      MethodType type,
      MethodHandle bootstrap,
      Object... arguments)
      throws ReflectiveOperationException {
    MethodHandle target =
        JdkInternals.trustedLookup()
            .bind(
                new PerProcessLinkage(caller, name, type, bootstrap, arguments),
                "target",
                MethodType.methodType(MethodHandle.class));
    return new ConstantCallSite(
        MethodHandles.foldArguments(MethodHandles.exactInvoker(type), target));
  }

  /** The bootstrap method of a rewritten constant, whose own type is the getter's result. */
  public static PerProcessLinkage constant(
      MethodHandles.Lookup caller,
      String name,
      Class<?> linkage,
      MethodType getter,
      MethodHandle bootstrap,
      Object... arguments) {
    return new PerProcessLinkage(caller, name, getter, bootstrap, arguments);
  }

  public MethodHandle target() {
    if (!isLinked) {
      link(makeCallSite(resolveArguments()));
    }
    return ((CallSite) Objects.requireNonNull(result)).getTarget();
  }

  /** On a guest's carrier, a bootstrap method and what it initializes see the simulated machine. */
  private CallSite makeCallSite(@Nullable Object[] resolved) {
    if (InstrumentationHooks.isOnCarrier()) {
      return JdkInternals.makeCallSite(bootstrap, name, type, resolved, caller);
    }
    InstrumentationHooks.enterHost();
    try {
      return JdkInternals.makeCallSite(bootstrap, name, type, resolved, caller);
    } finally {
      InstrumentationHooks.exitHost();
    }
  }

  /** As under the JVM, the thread is pinned while the bootstrap method runs. */
  public @Nullable Object value() {
    if (!isLinked) {
      JdkInternals.pin();
      try {
        link(
            JdkInternals.makeConstant(
                bootstrap, name, type.returnType(), resolveArguments(), caller));
      } finally {
        JdkInternals.unpin();
      }
    }
    return result;
  }

  private @Nullable Object[] resolveArguments() {
    @Nullable Object[] resolved = arguments.clone();
    for (int i = 0; i < resolved.length; i++) {
      if (resolved[i] instanceof PerProcessLinkage constant) {
        resolved[i] = constant.value();
      }
    }
    return resolved;
  }

  /** If several threads run the bootstrap method, all get the first result (JVMS 5.4.3). */
  private void link(@Nullable Object linked) {
    if (!isLinked) {
      result = linked;
      isLinked = true;
      InstrumentationHooks.guest.linked(this);
    }
  }

  public void unlink() {
    result = null;
    isLinked = false;
  }
}
