package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.bridge.ThreadAdvice;
import dev.faultline.program.kernel.GuestThread;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Forwards the methods of a guest's platform threads to the virtual threads that run them. */
public final class ThreadInterceptors {

  private static final String THREAD = "java.lang.Thread.";

  /**
   * The shortest sleep on Linux. Without it, {@code parkNanos(1)} in a loop would all but stop
   * time.
   */
  private static final long TIMER_SLACK_NANOS = 50_000;

  private final SimulatedKernel kernel;
  private int unnamedThreads;
  private int pools;

  public ThreadInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  @InterceptsJdkMethod(THREAD + "start")
  void start(Thread thread) {
    if (JdkInternals.backing(thread) != null) {
      throw new IllegalThreadStateException();
    }
    kernel.scheduler().start(thread);
  }

  @InterceptsJdkMethod("java.lang.ThreadBuilders.newVirtualThread")
  Thread newVirtualThread(Object scheduler, String name, int characteristics, Runnable task) {
    return kernel.scheduler().newVirtualThread(name, characteristics, task);
  }

  @InterceptsJdkMethod(THREAD + "interrupt")
  void interrupt(Thread thread) {
    backing(thread).interrupt();
  }

  @InterceptsJdkMethod(THREAD + "alive")
  boolean isAlive(Thread thread) {
    GuestThread started = GuestThread.of(thread);
    return started != null && !started.isFinished();
  }

  @InterceptsJdkMethod(THREAD + "threadState")
  Thread.State state(Thread thread) {
    Thread virtual = backing(thread);
    return isAlive(thread) ? virtual.getState() : Thread.State.TERMINATED;
  }

  /** Loggers find their caller by its depth, so the frames of the interception are dropped. */
  @InterceptsJdkMethod(THREAD + "getStackTrace")
  StackTraceElement[] stackTrace(Thread thread) {
    Thread virtual = backing(thread);
    Stream<StackTraceElement> frames = Stream.of(virtual.getStackTrace());
    return (virtual == Thread.currentThread()
            ? frames.skip(1).dropWhile(frame -> !frame.getMethodName().equals("getStackTrace"))
            : frames)
        .toArray(StackTraceElement[]::new);
  }

  @InterceptsJdkMethod(THREAD + "getAllStackTraces")
  Map<Thread, StackTraceElement[]> allStackTraces() {
    return Stream.of(ThreadAdvice.allThreads())
        .collect(Collectors.toMap(each -> each, Thread::getStackTrace));
  }

  @InterceptsJdkMethod(THREAD + "genThreadName")
  String nextName() {
    return "Thread-" + unnamedThreads++;
  }

  @InterceptsJdkMethod("java.lang.VirtualThread.schedule")
  Future<?> schedule(Object thread, Runnable action, long delay, TimeUnit unit) {
    return kernel.timers().schedule(Math.max(TIMER_SLACK_NANOS, unit.toNanos(delay)), action);
  }

  @InterceptsJdkMethod("java.lang.VirtualThread.parkOnCarrierThread")
  void parkPinned() {
    kernel.failPinned();
  }

  @InterceptsJdkMethod("java.util.concurrent.ForkJoinPool.getAndAddPoolIds")
  int nextPoolId() {
    return pools++;
  }

  @PerProcessStatic("java.util.concurrent.ForkJoinPool.common")
  ForkJoinPool commonPool() {
    return JdkInternals.newCommonPool((byte) 0);
  }

  @PerProcessStatic("java.util.concurrent.CompletableFuture.ASYNC_POOL")
  ForkJoinPool asyncPool() {
    return ForkJoinPool.commonPool();
  }

  /** The registry serves only thread dumps. */
  @PerProcessStatic("jdk.internal.vm.ThreadContainers.CONTAINER_REGISTRY")
  Set<Object> containers() {
    return new HashSet<>();
  }

  private static Thread backing(Thread thread) {
    Thread virtual = JdkInternals.backing(thread);
    if (virtual == null) {
      throw new RunOriginalMethodException();
    }
    return virtual;
  }
}
