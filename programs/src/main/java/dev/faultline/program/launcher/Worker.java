package dev.faultline.program.launcher;

import dev.faultline.node.SimulatorFailure;
import dev.faultline.program.wire.Decoder;
import dev.faultline.program.wire.Encoder;
import dev.faultline.program.wire.Output;
import dev.faultline.program.wire.Request;
import dev.faultline.program.wire.Response;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The connection to one worker JVM. */
final class Worker {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final WorkerProcess process;
  private final HangDetector hangs;
  private final DataInputStream responses;
  private final Encoder encoder = new Encoder();
  private final Decoder decoder = new Decoder(Worker.class.getClassLoader());
  private volatile boolean isHealthy = true;

  /** Starts a worker, and waits for the empty response with which it says that it is ready. */
  Worker(ProcessBuilder command) throws IOException {
    this.process = new WorkerProcess(command);
    this.hangs = new HangDetector(process);
    this.responses = new DataInputStream(process.output());
    hangs.begin(START_TIMEOUT);
    try {
      decoder.readFrame(responses, WorkerProcess.CONSOLE);
    } catch (IOException | RuntimeException e) {
      throw new SimulatorFailure(
          hangs.hasKilled()
              ? "a worker JVM did not start in time"
              : ExitDiagnosis.ofWorker(awaitExit()),
          e);
    } finally {
      hangs.end();
    }
  }

  /**
   * Sends a request and waits for its response, which is a failure if a guest has hung or killed
   * the JVM.
   *
   * @throws SimulatorFailure if the worker has failed for another reason
   */
  synchronized Response call(Request request, Duration hangTimeout) {
    hangs.begin(hangTimeout);
    try {
      encoder.writeFrame(request, process.input());
      Response response = (Response) decoder.readFrame(responses, WorkerProcess.CONSOLE);
      if (response.outputs().contains(new Output.Leak())) {
        isHealthy = false;
      }
      return response;
    } catch (IOException e) {
      isHealthy = false;
      return new Response(List.of(diagnose(e)), Response.NEVER);
    } catch (RuntimeException e) {
      close();
      throw new SimulatorFailure("cannot communicate with a worker JVM: " + e, e);
    } finally {
      hangs.end();
    }
  }

  private Output.Fail diagnose(IOException brokenPipe) {
    WorkerProcess.Exit exit = awaitExit();
    return ExitDiagnosis.ofGuest(exit)
        .or(() ->
            hangs.hasKilled() ? Optional.of(ExitDiagnosis.hang(exit.errors())) : Optional.empty())
        .orElseThrow(() -> new SimulatorFailure(ExitDiagnosis.ofWorker(exit), brokenPipe));
  }

  private WorkerProcess.Exit awaitExit() {
    try {
      return process.awaitExit();
    } catch (InterruptedException e) {
      process.kill();
      Thread.currentThread().interrupt();
      throw new SimulatorFailure("interrupted while a worker JVM ended", e);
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
