package dev.faultline.program.runtime;

import dev.faultline.program.bridge.ThreadAdvice;
import dev.faultline.program.bridge.Vm;
import dev.faultline.program.kernel.GuestThread;
import dev.faultline.program.kernel.Intercept;
import dev.faultline.program.kernel.PassthroughSignal;
import dev.faultline.program.kernel.ProcessLocal;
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

  @Intercept(THREAD + "start")
  void start(Thread thread) {
    if (Vm.backing(thread) != null) {
      throw new IllegalThreadStateException();
    }
    kernel.scheduler().start(thread);
  }

  @Intercept("java.lang.ThreadBuilders.newVirtualThread")
  Thread newVirtualThread(Object scheduler, String name, int characteristics, Runnable task) {
    return kernel.scheduler().newVirtualThread(name, characteristics, task);
  }

  @Intercept(THREAD + "interrupt")
  void interrupt(Thread thread) {
    backing(thread).interrupt();
  }

  @Intercept(THREAD + "alive")
  boolean isAlive(Thread thread) {
    GuestThread started = GuestThread.of(thread);
    return started != null && !started.isFinished();
  }

  @Intercept(THREAD + "threadState")
  Thread.State state(Thread thread) {
    Thread virtual = backing(thread);
    return isAlive(thread) ? virtual.getState() : Thread.State.TERMINATED;
  }

  /** Loggers find their caller by its depth, so the frames of the interception are dropped. */
  @Intercept(THREAD + "getStackTrace")
  StackTraceElement[] stackTrace(Thread thread) {
    Thread virtual = backing(thread);
    Stream<StackTraceElement> frames = Stream.of(virtual.getStackTrace());
    return (virtual == Thread.currentThread()
            ? frames.skip(1).dropWhile(frame -> !frame.getMethodName().equals("getStackTrace"))
            : frames)
        .toArray(StackTraceElement[]::new);
  }

  @Intercept(THREAD + "getAllStackTraces")
  Map<Thread, StackTraceElement[]> allStackTraces() {
    return Stream.of(ThreadAdvice.allThreads())
        .collect(Collectors.toMap(each -> each, Thread::getStackTrace));
  }

  @Intercept(THREAD + "genThreadName")
  String nextName() {
    return "Thread-" + unnamedThreads++;
  }

  @Intercept("java.lang.VirtualThread.schedule")
  Future<?> schedule(Object thread, Runnable action, long delay, TimeUnit unit) {
    return kernel.timers().schedule(Math.max(TIMER_SLACK_NANOS, unit.toNanos(delay)), action);
  }

  @Intercept("java.lang.VirtualThread.parkOnCarrierThread")
  void parkPinned() {
    kernel.failPinned();
  }

  @Intercept("java.util.concurrent.ForkJoinPool.getAndAddPoolIds")
  int nextPoolId() {
    return pools++;
  }

  @ProcessLocal("java.util.concurrent.ForkJoinPool.common")
  ForkJoinPool commonPool() {
    return Vm.newCommonPool((byte) 0);
  }

  @ProcessLocal("java.util.concurrent.CompletableFuture.ASYNC_POOL")
  ForkJoinPool asyncPool() {
    return ForkJoinPool.commonPool();
  }

  /** The registry serves only thread dumps. */
  @ProcessLocal("jdk.internal.vm.ThreadContainers.CONTAINER_REGISTRY")
  Set<Object> containers() {
    return new HashSet<>();
  }

  private static Thread backing(Thread thread) {
    Thread virtual = Vm.backing(thread);
    if (virtual == null) {
      throw new PassthroughSignal();
    }
    return virtual;
  }
}
