package dev.faultline.program.launcher;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The connection to one worker JVM. */
final class WorkerJvmConnection {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final WorkerProcess process;
  private final HangDetector hangs;
  private final DataInputStream responses;
  private final WireEncoder encoder = new WireEncoder();
  private final WireDecoder decoder = new WireDecoder(WorkerJvmConnection.class.getClassLoader());
  private volatile boolean isHealthy = true;

  /** Starts a worker, and waits for the empty response with which it says that it is ready. */
  WorkerJvmConnection(ProcessBuilder command) throws IOException {
    this.process = new WorkerProcess(command);
    this.hangs = new HangDetector(process);
    this.responses = new DataInputStream(process.output());
    hangs.begin(START_TIMEOUT);
    try {
      decoder.readFrame(responses, WorkerProcess.CONSOLE);
    } catch (IOException | RuntimeException e) {
      throw new SimulatorFailureException(
          hangs.hasKilled()
              ? "a worker JVM did not start in time"
              : WorkerExitDiagnosis.ofWorker(awaitExit()),
          e);
    } finally {
      hangs.end();
    }
  }

  /**
   * Sends a request and waits for its response, which is a failure if a guest has hung or killed
   * the JVM.
   *
   * @throws SimulatorFailureException if the worker has failed for another reason
   */
  synchronized WorkerResponse call(WorkerRequest request, Duration hangTimeout) {
    hangs.begin(hangTimeout);
    try {
      encoder.writeFrame(request, process.input());
      WorkerResponse response =
          (WorkerResponse) decoder.readFrame(responses, WorkerProcess.CONSOLE);
      if (response.outputs().contains(new ProcessOutputAction.Leak())) {
        isHealthy = false;
      }
      return response;
    } catch (IOException e) {
      isHealthy = false;
      return new WorkerResponse(List.of(diagnose(e)), WorkerResponse.NEVER);
    } catch (RuntimeException e) {
      close();
      throw new SimulatorFailureException("cannot communicate with a worker JVM: " + e, e);
    } finally {
      hangs.end();
    }
  }

  private ProcessOutputAction.Fail diagnose(IOException brokenPipe) {
    WorkerProcess.Exit exit = awaitExit();
    return WorkerExitDiagnosis.ofGuest(exit)
        .or(() ->
            hangs.hasKilled()
                ? Optional.of(WorkerExitDiagnosis.hang(exit.errors()))
                : Optional.empty())
        .orElseThrow(
            () -> new SimulatorFailureException(WorkerExitDiagnosis.ofWorker(exit), brokenPipe));
  }

  private WorkerProcess.Exit awaitExit() {
    try {
      return process.awaitExit();
    } catch (InterruptedException e) {
      process.kill();
      Thread.currentThread().interrupt();
      throw new SimulatorFailureException("interrupted while a worker JVM ended", e);
    }
  }

  /** Changes the timeout of the current request; returns false unless this thread has made it. */
  boolean setHangTimeout(long threadId, Duration timeout) {
    return hangs.setTimeout(threadId, timeout);
  }

  /** Returns whether the worker may get another run. */
  boolean isHealthy() {
    return isHealthy && process.isAlive();
  }

  void close() {
    isHealthy = false;
    process.kill();
  }
}
