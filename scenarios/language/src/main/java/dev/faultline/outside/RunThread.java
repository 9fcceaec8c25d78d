package dev.faultline.outside;

import dev.faultline.node.OwnThread;
import dev.faultline.values.NodeId;
import java.lang.StackWalker.StackFrame;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A thread of this JVM, as the one of a run. What a handler does there that leads out of the
 * simulation is found where it happens, in every run alike, before a race can begin.
 */
public final class RunThread implements OwnThread {
  /**
   * The run that the present thread is in. Static, because the JDK and rewritten classes have
   * nothing else to ask; it is set for as long as code of the run is on the stack. A new thread
   * asks for what it inherits from the one that makes it.
   */
  private static final InheritableThreadLocal<@Nullable RunThread> CURRENT =
      new InheritableThreadLocal<>() {
        @Override
        protected @Nullable RunThread childValue(@Nullable RunThread run) {
          if (run != null) {
            run.makesThread();
          }
          return null;
        }
      };

  /** A class of the system that is run. */
  private final Class<?> program;

  private @Nullable Witness witness;
  private @Nullable Thread owner;
  private volatile @Nullable IllegalStateException trespass;

  /**
   * @param program a class of the system that is run
   */
  public RunThread(Class<?> program) {
    this.program = program;
  }

  @Override
  public void tell(Witness who) {
    witness = who;
  }

  @Override
  public <T> T during(Supplier<T> part) {
    owner = Thread.currentThread();
    RunThread around = CURRENT.get();
    CURRENT.set(this);
    try {
      return part.get();
    } finally {
      if (around == null) {
        CURRENT.remove();
      } else {
        CURRENT.set(around);
      }
    }
  }

  /**
   * The program is about to take a way out of the simulation, which is no matter outside of
   * handlers.
   *
   * @param call the method of the JDK that it calls
   * @throws IllegalStateException when the way is closed
   */
  static void leaves(Exit exit, String call) {
    RunThread run = CURRENT.get();
    Witness handler = run == null ? null : run.handler();
    if (run != null && handler != null) {
      run.take(exit, Trail.here(), call, handler);
    }
  }

  /** Chance that the seed decides, in a handler; null outside. */
  static @Nullable RandomGenerator random() {
    RunThread run = CURRENT.get();
    Witness handler = run == null ? null : run.handler();
    return handler == null ? null : handler.chanceAside();
  }

  /** Whoever watches the handler that is running; null between handlers. */
  private @Nullable Witness handler() {
    return witness != null && witness.acting() != null ? witness : null;
  }

  /**
   * Made is not started, which rewritten classes tell. Of a thread that the JDK makes for somebody,
   * and of one that the system makes in a class as it was written, this is all that can be seen.
   */
  private void makesThread() {
    Trail trail = Trail.here();
    Optional<Class<?>> maker = trail.caller().map(StackFrame::getDeclaringClass);
    boolean isSystem =
        maker
            .filter(type -> type.getProtectionDomain() == program.getProtectionDomain())
            .isPresent();
    boolean isRewritten =
        maker.filter(type -> type.getClassLoader() instanceof WatchingLoader).isPresent();
    Witness handler = handler();
    if (handler == null ? isSystem : trail.isThreadOfJdk() || (isSystem && !isRewritten)) {
      take(Exit.THREAD, trail, "new Thread()", handler);
    }
  }

  private void take(Exit exit, Trail trail, String call, @Nullable Witness handler) {
    if (trail.isHarmless() || Harmless.covers(program, trail.method())) {
      return;
    }
    IllegalStateException refusal = new IllegalStateException(exit.remedy());
    if (handler != null) {
      handler.sees(exit.deed() + ": " + trail.tell(call), remedy(exit, trail), refusal);
    }
    if (exit.isClosed()) {
      throw refusal;
    }
  }

  /** Clocks and chance are often read for statistics only. */
  private static String remedy(Exit exit, Trail trail) {
    return exit.isClosed()
        ? exit.remedy()
        : exit.remedy()
            + "; if nothing comes of it, vouch for "
            + trail.method()
            + " in "
            + Harmless.FILE;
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
    if (trespass == null) {
      trespass = refusal;
    }
    return refusal;
  }

  @Override
  public Optional<IllegalStateException> trespass() {
    return Optional.ofNullable(trespass);
  }
}
