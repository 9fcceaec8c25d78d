package dev.faultline.program.launcher;

import dev.faultline.node.SimulatorFailureException;
import dev.faultline.program.wire.Heartbeat;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.program.wire.ResponseBatch;
import dev.faultline.program.wire.WireDecoder;
import dev.faultline.program.wire.WireEncoder;
import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The connection to one worker JVM. */
final class WorkerJvmConnection {

  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final WorkerProcess process;
  private final HangDetector hangs;
  private final DataInputStream responses;
  private final WireEncoder encoder = new WireEncoder();
  private final WireDecoder decoder = new WireDecoder(WorkerJvmConnection.class.getClassLoader());
  private volatile boolean isHealthy = true;
  private long commandsSent;

  /** The run that the worker is simulating, until its last batch has been read. */
  private WorkerCommand.@Nullable RunAhead streaming;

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
    try {
      stopStream(hangTimeout);
      return exchange(request, hangTimeout);
    } catch (IOException e) {
      return request.input() instanceof ProcessInputEvent.Destroy
          ? WorkerResponse.IDLE
          : new WorkerResponse(List.of(diagnose(e)), WorkerResponse.NEVER);
    }
  }

  /** Lets the worker simulate a run. Any other use of the worker breaks the stream. */
  synchronized ResponseStream runAhead(WorkerCommand.RunAhead run, Duration hangTimeout) {
    try {
      stopStream(hangTimeout);
      write(run);
      streaming = run;
    } catch (IOException e) {
      diagnose(e);
    }
    return new ResponseStream(() -> nextBatch(run, hangTimeout));
  }

  /**
   * Lets the worker simulate a run, and drops the responses. It holds the lock throughout, because
   * the thread that ends abandoned runs would break the stream.
   */
  synchronized ResponseStream.Position repeat(WorkerCommand.RunAhead run, Duration hangTimeout) {
    return runAhead(run, hangTimeout).skipToEnd();
  }

  /** A guest's failure is not reported here, because the batch with its event is lost. */
  private synchronized Optional<ResponseBatch> nextBatch(
      WorkerCommand.RunAhead run, Duration hangTimeout) {
    if (!run.equals(streaming)) {
      return Optional.empty();
    }
    try {
      ResponseBatch batch = (ResponseBatch) read(hangTimeout);
      streaming = batch.isLast() ? null : run;
      return Optional.of(batch);
    } catch (IOException e) {
      streaming = null;
      diagnose(e);
      return Optional.empty();
    }
  }

  /** Destroys the processes of a run. An unhealthy worker is killed anyway. */
  synchronized void endRun(long run, Duration hangTimeout) {
    try {
      if (isHealthy()) {
        stopStream(hangTimeout);
        exchange(new WorkerCommand.EndRun(run), hangTimeout);
      }
    } catch (IOException e) {
      // The worker has died in events that come after the end of the run.
      close();
    }
  }

  private void stopStream(Duration hangTimeout) throws IOException {
    WorkerCommand.RunAhead run = streaming;
    streaming = null;
    if (run != null) {
      exchange(new WorkerCommand.EndRun(run.run()), hangTimeout);
    }
  }

  /** Skips the rest of a stream, which precedes the response. */
  private WorkerResponse exchange(WorkerCommand command, Duration hangTimeout) throws IOException {
    write(command);
    while (true) {
      if (read(hangTimeout) instanceof WorkerResponse response) {
        return response;
      }
    }
  }

  private void write(WorkerCommand command) throws IOException {
    commandsSent++;
    try {
      encoder.writeFrame(command, process.input());
    } catch (IOException e) {
      isHealthy = false;
      throw e;
    } catch (RuntimeException e) {
      throw cannotCommunicate(e);
    }
  }

  private Object read(Duration hangTimeout) throws IOException {
    hangs.begin(hangTimeout);
    try {
      Object frame = decoder.readFrame(responses, WorkerProcess.CONSOLE);
      while (frame instanceof Heartbeat) {
        hangs.restart();
        frame = decoder.readFrame(responses, WorkerProcess.CONSOLE);
      }
      if (frame instanceof ResponseBatch batch) {
        batch.responses().forEach(this::noteLeak);
      } else {
        noteLeak((WorkerResponse) frame);
      }
      return frame;
    } catch (IOException e) {
      isHealthy = false;
      throw e;
    } catch (RuntimeException e) {
      throw cannotCommunicate(e);
    } finally {
      hangs.end();
    }
  }

  private void noteLeak(WorkerResponse response) {
    if (response.equals(WorkerResponse.LEAK)) {
      isHealthy = false;
    }
  }

  private SimulatorFailureException cannotCommunicate(RuntimeException cause) {
    close();
    return new SimulatorFailureException("cannot communicate with a worker JVM: " + cause, cause);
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

  synchronized long commandsSent() {
    return commandsSent;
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
