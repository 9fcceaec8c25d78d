package dev.faultline.outside;

import dev.faultline.node.ThreadConfinementGuard;
import dev.faultline.values.NodeId;
import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Detects nondeterminism on the thread that executes a run. A call is detected before it is made,
 * so every run reports the same call and no race can begin.
 */
public final class NondeterminismDetector implements ThreadConfinementGuard {
  /**
   * The run that the current thread executes, set while its code is on the stack. It is static
   * because the JDK and rewritten classes have no other way to reach it, and inheritable because
   * {@code childValue} reveals the creation of a thread.
   */
  private static final InheritableThreadLocal<@Nullable NondeterminismDetector> CURRENT =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable NondeterminismDetector childValue(
            @Nullable NondeterminismDetector run) {
          if (run != null) {
            run.onThreadCreated();
          }
          return null;
        }
      };

  /** Any class of the system under test; it identifies the jar and the class loader. */
  private final Class<?> program;

  private @Nullable Listener listener;
  private @Nullable Thread owner;
  private volatile @Nullable IllegalStateException firstForeignAccess;

  public NondeterminismDetector(Class<?> program) {
    this.program = program;
  }

  @Override
  public void setListener(Listener who) {
    listener = who;
  }

  @Override
  public <T> T during(Supplier<T> part) {
    owner = Thread.currentThread();
    NondeterminismDetector outer = CURRENT.get();
    CURRENT.set(this);
    try {
      return part.get();
    } finally {
      if (outer == null) {
        CURRENT.remove();
      } else {
        CURRENT.set(outer);
      }
    }
  }

  /**
   * Reports an imminent nondeterministic call; does nothing outside of handlers.
   *
   * @param call the JDK method that is called
   * @throws IllegalStateException when the call is forbidden
   */
  static void reportCall(NondeterminismSource source, String call) {
    NondeterminismDetector run = CURRENT.get();
    Listener handler = run == null ? null : run.handler();
    if (run != null && handler != null) {
      run.report(source, CallStack.capture(), call, handler);
    }
  }

  /** Returns the seeded random generator inside a handler; null outside. */
  static @Nullable RandomGenerator random() {
    NondeterminismDetector run = CURRENT.get();
    Listener handler = run == null ? null : run.handler();
    return handler == null ? null : handler.chanceAside();
  }

  /** Returns the listener for nondeterministic calls while a handler runs; otherwise null. */
  private @Nullable Listener handler() {
    return listener != null && listener.acting() != null ? listener : null;
  }

  /**
   * Reports the creation of a thread as nondeterminism, if the system under test caused it.
   * Instrumented classes report when they start a thread, but for threads from the JDK or an
   * uninstrumented class, only the creation is visible.
   */
  private void onThreadCreated() {
    CallStack stack = CallStack.capture();
    Optional<Class<?>> creator = stack.caller().map(StackFrame::getDeclaringClass);
    boolean isSystem =
        creator
            .filter(type -> type.getProtectionDomain() == program.getProtectionDomain())
            .isPresent();
    boolean isRewritten =
        creator
            .filter(type -> type.getClassLoader() instanceof InstrumentingClassLoader)
            .isPresent();
    Listener handler = handler();
    if (handler == null ? isSystem : stack.isJdkInternalThread() || (isSystem && !isRewritten)) {
      report(NondeterminismSource.THREAD, stack, "new Thread()", handler);
    }
  }

  private void report(
      NondeterminismSource source, CallStack stack, String call, @Nullable Listener handler) {
    if (stack.isHarmless() || NondeterminismAllowlist.covers(program, stack.method())) {
      return;
    }
    IllegalStateException refusal = new IllegalStateException(source.remedy());
    if (handler != null) {
      handler.sees(
          source.description() + ": " + stack.describe(call), remedy(source, stack), refusal);
    }
    if (source.isForbidden()) {
      throw refusal;
    }
  }

  /**
   * Returns the advice for a nondeterministic call. For clocks and randomness it also suggests the
   * allowlist, because they are often used only for statistics.
   */
  private static String remedy(NondeterminismSource source, CallStack stack) {
    return source.isForbidden()
        ? source.remedy()
        : source.remedy()
            + "; if nothing comes of it, vouch for "
            + stack.method()
            + " in "
            + NondeterminismAllowlist.FILE;
  }

  @Override
  public void require(NodeId node) {
    if (owner != null && owner != Thread.currentThread()) {
      throw refusal(node);
    }
  }

  private IllegalStateException refusal(NodeId node) {
    IllegalStateException refusal =
        new IllegalStateException(
            node + " acts on a thread of its own, '" + Thread.currentThread().getName() + "'");
    if (firstForeignAccess == null) {
      firstForeignAccess = refusal;
    }
    return refusal;
  }

  @Override
  public Optional<IllegalStateException> violation() {
    return Optional.ofNullable(firstForeignAccess);
  }
}
