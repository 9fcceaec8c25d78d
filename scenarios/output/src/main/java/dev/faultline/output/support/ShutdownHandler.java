package dev.faultline.output.support;

import dev.faultline.campaign.SystemExitDetector;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Handles a JVM shutdown during a command. The cause is either Ctrl-C, which some commands handle,
 * or an exit call by the system under test, which the command must still report.
 */
public final class ShutdownHandler implements InterruptHandler {
  /** How long the command may take to finish before the JVM is halted. */
  private static final int GRACE_SECONDS = 30;

  private final CompletableFuture<Integer> status = new CompletableFuture<>();
  private final Thread hook = new Thread(this::onShutdown, "interruption");
  private final Thread command = Thread.currentThread();
  private volatile boolean listening;
  private volatile boolean happened;

  /** Installs the shutdown hook. The calling thread must be the one that runs the command. */
  public ShutdownHandler() {
    Runtime.getRuntime().addShutdownHook(hook);
  }

  @Override
  public void listen() {
    listening = true;
  }

  @Override
  public boolean happened() {
    return happened;
  }

  /** Waits for the command if necessary, and halts with its exit code. */
  private void onShutdown() {
    SystemExitDetector.callerOn(command).ifPresent(ShutdownHandler::reportExit);
    boolean bySystem = SystemExitDetector.isUnderWay();
    happened = !bySystem;
    if (!bySystem && !listening) {
      return;
    }
    try {
      Runtime.getRuntime().halt(status.get(GRACE_SECONDS, TimeUnit.SECONDS));
    } catch (TimeoutException | ExecutionException e) {
      Runtime.getRuntime().halt(ExitCode.INTERNAL_ERROR);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Reports that the system under test called {@code System.exit} on the command's own thread, and
   * halts the JVM. That thread can no longer report it.
   */
  private static void reportExit(StackTraceElement caller) {
    System.err.println("faultline: the system under test called System.exit, at " + caller);
    Runtime.getRuntime().halt(ExitCode.NOT_AS_EXPECTED);
  }

  /** Ends the process. */
  public void exit(int code) {
    status.complete(code);
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The process is being ended at this moment, and the hook has the exit code.
    }
    System.exit(code);
  }
}
