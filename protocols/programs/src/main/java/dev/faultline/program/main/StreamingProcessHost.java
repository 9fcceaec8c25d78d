package dev.faultline.program.main;

import dev.faultline.program.launcher.ProcessHost;
import dev.faultline.program.wire.ResponseBatch;
import dev.faultline.program.wire.WorkerCommand;
import dev.faultline.program.wire.WorkerRequest;
import dev.faultline.program.wire.WorkerResponse;
import dev.faultline.program.worker.RealServerException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Calls the processes of this JVM, and sends their responses to the command in batches. */
final class StreamingProcessHost implements ProcessHost {
  /** Bounds the delay of logs and progress, and the work that is lost if the run ends early. */
  private static final long MAX_BATCH_NANOS = 20_000_000;

  private final Function<WorkerRequest, WorkerResponse> processes;
  private final CommandPipe pipe;
  private final long run;
  private final List<Long> requests = new ArrayList<>();
  private final List<WorkerResponse> responses = new ArrayList<>();
  private long remaining;
  private int started;
  private long flushedAt = System.nanoTime();

  /** A failure of the worker, which the simulation would take for an exception of a node. */
  private @Nullable Throwable failure;

  StreamingProcessHost(
      WorkerCommand.RunAhead command,
      Function<WorkerRequest, WorkerResponse> processes,
      CommandPipe pipe) {
    this.processes = processes;
    this.pipe = pipe;
    this.run = command.run();
    this.remaining = command.limit();
  }

  /** Returns false once requests no longer reach the processes. */
  boolean isStreaming() {
    return remaining > 0;
  }

  @Override
  public long newProcess() {
    return WorkerRequest.processId(run, ++started);
  }

  @Override
  public WorkerResponse call(WorkerRequest request) {
    if (!isStreaming()) {
      return WorkerResponse.IDLE;
    }
    try {
      return forward(request);
    } catch (IOException | RuntimeException | Error thrown) {
      failure = thrown;
      remaining = 0;
      return WorkerResponse.IDLE;
    }
  }

  private WorkerResponse forward(WorkerRequest request) throws IOException {
    WorkerResponse response = processes.apply(request);
    requests.add(request.digest());
    responses.add(response);
    remaining--;
    if (System.nanoTime() - flushedAt > MAX_BATCH_NANOS) {
      flush(false, Optional.empty());
      // The only command that can arrive during a stream is the end of its run.
      remaining = pipe.hasCommand() ? 0 : remaining;
    }
    return response;
  }

  /** Sends the last batch, with the exception that the simulation has thrown, if any. */
  void finish(Optional<String> exception) throws IOException {
    if (failure instanceof IOException brokenPipe) {
      throw brokenPipe;
    }
    if (failure != null) {
      // The command's run may end before the event that has failed.
      flush(false, Optional.empty());
      throw failure instanceof RealServerException forUsers
          ? forUsers
          : new IllegalStateException("a process could not handle an event", failure);
    }
    flush(true, exception);
  }

  private void flush(boolean isLast, Optional<String> exception) throws IOException {
    pipe.write(new ResponseBatch(requests, responses, isLast, exception));
    requests.clear();
    responses.clear();
    flushedAt = System.nanoTime();
  }

  /** Leaves the processes alive, because the command's run goes on with them. */
  @Override
  public void release() {}
}
