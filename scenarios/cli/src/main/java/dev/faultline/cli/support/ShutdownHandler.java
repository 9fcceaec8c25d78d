package dev.faultline.cli.support;

import dev.faultline.campaign.ProgramExit;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The end of this process before its command is over: by Ctrl-C, which some commands listen to, or
 * by code of a system under test, which is a finding that the command has still to tell.
 */
public final class ShutdownHandler implements Interruption {
  /** Who is not done by then is ended. */
  private static final int GRACE_SECONDS = 30;

  private final CompletableFuture<Integer> status = new CompletableFuture<>();
  private final Thread hook = new Thread(this::happen, "interruption");
  private final Thread command = Thread.currentThread();
  private volatile boolean listening;
  private volatile boolean happened;

  /** From now on the end of the process is noticed. The present thread does the command. */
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

  /** The process is being ended: it waits for the command and takes over its exit code. */
  private void happen() {
    ProgramExit.callerOn(command).ifPresent(ShutdownHandler::tell);
    boolean bySystem = ProgramExit.isUnderWay();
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

  /** A command that runs the system on its own thread cannot tell any more. */
  private static void tell(StackTraceElement caller) {
    System.err.println("faultline: the system called System.exit, at " + caller);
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
