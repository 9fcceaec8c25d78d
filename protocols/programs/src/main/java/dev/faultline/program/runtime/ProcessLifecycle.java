package dev.faultline.program.runtime;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.bridge.ThreadAdvice;
import dev.faultline.program.io.StandardStreams;
import dev.faultline.program.kernel.GuestStackTraceFormatter;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.ProcessKilledError;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.kernel.WaitQueue;
import dev.faultline.program.net.TcpStack;
import dev.faultline.program.wire.ProcessOutputAction;
import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** How a process starts and exits. */
@SuppressWarnings("DoNotCallSuggester") // Some handlers only refuse.
public final class ProcessLifecycle {

  private static final int SIGTERM_STATUS = 143;
  private static final long MAX_NANOS_TO_EXIT = 1_000_000_000;

  private final SimulatedKernel kernel;
  private final ClassLoader loader;
  private final StandardStreams streams;
  private final TcpStack network;
  private final ThreadGroup group = new ThreadGroup("main");
  private final SequencedSet<File> deleteOnExit = new LinkedHashSet<>();
  private boolean isExiting;
  private boolean isExitExpected;

  /** The exit status if the process ends with its last non-daemon thread. */
  private int mainStatus;

  public interface Task {
    void run() throws Throwable;
  }

  public ProcessLifecycle(
      SimulatedKernel kernel, ClassLoader loader, StandardStreams streams, TcpStack network) {
    this.kernel = kernel;
    this.loader = loader;
    this.streams = streams;
    this.network = network;
  }

  /** Starts a thread in which any exception ends the run. */
  public Thread spawn(String name, Task task) {
    Thread thread =
        new Thread(
            group,
            () -> {
              try {
                task.run();
              } catch (Throwable thrown) {
                kernel.fail(ThreadAdvice.currentThread(), thrown);
              }
            },
            name,
            0,
            false);
    thread.setDaemon(false);
    thread.setContextClassLoader(loader);
    thread.start();
    return thread;
  }

  public void startMain() {
    kernel
        .scheduler()
        .onLastNonDaemon(() ->
            exitFromOutside(
                mainStatus,
                "exited because main "
                    + (mainStatus == 0 ? "returned" : "threw")
                    + " and only daemon threads are left"));
    spawn("main", this::runMain);
  }

  /** Calls {@code main} in any of the forms that the {@code java} launcher accepts. */
  private void runMain() throws Throwable {
    Class<?> type = Class.forName(kernel.spec().entryPoint(), true, loader);
    Method main = JdkInternals.findMain(type);
    if (main == null) {
      throw new NoSuchMethodException(type.getName() + ".main");
    }
    main.setAccessible(true);
    Object receiver =
        Modifier.isStatic(main.getModifiers())
            ? null
            : JdkInternals.trustedLookup()
                .unreflectConstructor(type.getDeclaredConstructor())
                .invoke();
    try {
      main.invoke(
          receiver,
          Arrays.copyOf(
              new Object[] {kernel.spec().arguments().toArray(String[]::new)},
              main.getParameterCount()));
    } catch (InvocationTargetException e) {
      Throwable thrown = e.getTargetException();
      if (thrown instanceof Error) {
        throw thrown;
      }
      mainStatus = 1;
      String reason = "threw " + thrown + " in the thread \"main\"";
      String stack = GuestStackTraceFormatter.of(thrown);
      kernel.attribution().failIfUnsupported(reason, stack);
      kernel.emit(new ProcessOutputAction.MainThrew(reason, stack));
      kernel.scheduler().uncaught(ThreadAdvice.currentThread(), thrown);
    }
  }

  /** Notes that the next exit is no failure. */
  void expectExit() {
    isExitExpected = true;
  }

  /** Does what the JDK's handler of SIGTERM does. */
  void stop() {
    exitFromOutside(SIGTERM_STATUS, "exited on SIGTERM");
  }

  private void exitFromOutside(int status, String reason) {
    if (!isExiting) {
      spawn("shutdown", () -> exit(status, withLastException(reason), ""));
    }
  }

  @PerProcessStatic("java.lang.ApplicationShutdownHooks.hooks")
  IdentityHashMap<Thread, Thread> hooks() {
    return new IdentityHashMap<>();
  }

  @InterceptsJdkMethod("java.io.File.deleteOnExit")
  void deleteOnExit(File file) {
    deleteOnExit.add(file);
  }

  @InterceptsJdkMethod("java.lang.Runtime.exit")
  void exit(Runtime runtime, int status) {
    exit(
        status,
        withLastException("exited with status " + status),
        GuestStackTraceFormatter.current());
  }

  private void exit(
      int status, String reason, String stack) { // As in the JDK, a second call never returns.
    new WaitQueue(kernel).await(() -> !isExiting, WaitQueue.FOREVER);
    blameSimulator(status, reason, stack);
    isExiting = true;
    kernel.emit(new ProcessOutputAction.Exiting());
    JdkInternals.runShutdownHooks();
    deleteOnExit.reversed().forEach(File::delete);
    halt(status, reason, stack);
  }

  @InterceptsJdkMethod("java.lang.Runtime.halt")
  void halt(Runtime runtime, int status) {
    String reason = withLastException("halted with status " + status);
    String stack = GuestStackTraceFormatter.current();
    blameSimulator(status, reason, stack);
    halt(status, reason, stack);
  }

  private void halt(int status, String reason, String stack) {
    kernel.descriptors().closeAll();
    network.abortAll();
    kernel.emit(new ProcessOutputAction.Exit(status, reason, stack));
    kernel.kill();
    throw new ProcessKilledError();
  }

  /** An exception that the process has survived for a while is not why it exits. */
  private void blameSimulator(int status, String reason, String stack) {
    if (status != 0 && !isExitExpected) {
      streams
          .exceptionChainWithin(MAX_NANOS_TO_EXIT)
          .ifPresent(chain -> kernel.attribution().failIfExitIsUnsupported(chain, reason, stack));
    }
  }

  private String withLastException(String reason) {
    return reason + streams.lastException().map(each -> "; it last logged " + each).orElse("");
  }
}
