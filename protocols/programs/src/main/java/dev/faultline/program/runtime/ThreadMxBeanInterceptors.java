package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.bridge.ThreadAdvice;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.wire.NoticeKind;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.management.ThreadInfo;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The names, states and stacks of a process's platform threads, without any measurements. */
public final class ThreadMxBeanInterceptors {

  private static final String THREADS = "sun.management.ThreadImpl.";
  private static final String VM = "sun.management.VMManagementImpl.";
  private static final MethodType NEW_INFO =
      MethodType.methodType(
          void.class,
          Thread.class,
          int.class,
          Object.class,
          Thread.class,
          long.class,
          long.class,
          long.class,
          long.class,
          StackTraceElement[].class);

  private final SimulatedKernel kernel;

  public ThreadMxBeanInterceptors(SimulatedKernel kernel) {
    this.kernel = kernel;
  }

  @InterceptsJdkMethod(THREADS + "getThreads")
  Thread[] threads() {
    return ThreadAdvice.allThreads();
  }

  @InterceptsJdkMethod({
    VM + "getLiveThreadCount",
    VM + "getPeakThreadCount",
    VM + "getTotalThreadCount"
  })
  long count() {
    return threads().length;
  }

  @InterceptsJdkMethod(VM + "getDaemonThreadCount")
  long countDaemons() {
    return Stream.of(threads()).filter(Thread::isDaemon).count();
  }

  @InterceptsJdkMethod(THREADS + "dumpThreads0")
  @Nullable ThreadInfo[] dump(long @Nullable [] ids, boolean monitors, boolean locks, int maxDepth)
      throws Throwable {
    return describe(
        ids != null ? ids : Stream.of(threads()).mapToLong(Thread::threadId).toArray(), maxDepth);
  }

  @InterceptsJdkMethod(THREADS + "getThreadInfo1")
  void describe(long[] ids, int maxDepth, ThreadInfo[] result) throws Throwable {
    kernel.calls().requireAvailable();
    System.arraycopy(
        describe(ids, maxDepth < 0 ? Integer.MAX_VALUE : maxDepth), 0, result, 0, ids.length);
  }

  private @Nullable ThreadInfo[] describe(long[] ids, int maxDepth) throws Throwable {
    kernel.calls().notice(NoticeKind.THREAD_MONITORING, "");
    MethodHandle constructor =
        RealMachineAccess.call(
            () -> JdkInternals.trustedLookup().findConstructor(ThreadInfo.class, NEW_INFO));
    Map<Long, Thread> byId = new HashMap<>();
    Stream.of(ThreadAdvice.allThreads()).forEach(thread -> byId.put(thread.threadId(), thread));
    @Nullable ThreadInfo[] infos = new ThreadInfo[ids.length];
    for (int i = 0; i < ids.length; i++) {
      Thread thread = byId.get(ids[i]);
      if (thread != null) {
        StackTraceElement[] stack =
            maxDepth == 0 ? new StackTraceElement[0] : thread.getStackTrace();
        infos[i] =
            (ThreadInfo)
                constructor.invoke(
                    thread,
                    jvmtiState(thread.getState()),
                    (Object) null,
                    (Thread) null,
                    0L,
                    -1L,
                    0L,
                    -1L,
                    Arrays.copyOf(stack, Math.min(stack.length, maxDepth)));
      }
    }
    return infos;
  }

  private static int jvmtiState(Thread.State state) {
    return switch (state) {
      case NEW -> 0;
      case TERMINATED -> 0x2;
      case RUNNABLE -> 0x4;
      case WAITING -> 0x10;
      case TIMED_WAITING -> 0x20;
      case BLOCKED -> 0x400;
    };
  }

  /** A deadlock ends the run. */
  @InterceptsJdkMethod({
    THREADS + "findDeadlockedThreads0",
    THREADS + "findMonitorDeadlockedThreads0"
  })
  Thread @Nullable [] noDeadlock() {
    return null;
  }

  /** The peak is the current number of threads anyway. */
  @InterceptsJdkMethod(THREADS + "resetPeakThreadCount0")
  void resetPeak() {
    kernel.calls().requireAvailable();
  }

  /** All processes share the bean, so none may change its fields. */
  @InterceptsJdkMethod({
    THREADS + "setThreadContentionMonitoringEnabled",
    THREADS + "setThreadCpuTimeEnabled",
    THREADS + "setThreadAllocatedMemoryEnabled"
  })
  void configure(Object bean, boolean isEnabled) {
    if (isEnabled) {
      kernel.calls().requireAvailable();
      kernel.calls().notice(NoticeKind.THREAD_MONITORING, "");
    }
  }

  @InterceptsJdkMethod({
    THREADS + "isThreadCpuTimeEnabled",
    THREADS + "isThreadAllocatedMemoryEnabled",
    THREADS + "isThreadContentionMonitoringEnabled"
  })
  boolean isMeasuring() {
    return false;
  }
}
