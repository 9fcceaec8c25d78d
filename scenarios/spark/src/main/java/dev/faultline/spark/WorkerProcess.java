package dev.faultline.spark;

import dev.faultline.spark.shared.RemoteTaskRunner;
import dev.faultline.spark.shared.WorkerLineProtocol;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** An executor's side of one worker JVM; see {@link WorkerLineProtocol}. Any thread may call it. */
final class WorkerProcess {
  private static final long POLL_MILLIS = 100;

  /** The exit codes after SIGHUP, SIGINT, SIGKILL and SIGTERM, which come from outside the JVM. */
  private static final Set<Integer> KILLED = Set.of(129, 130, 137, 143);

  private final Process process;
  private final BufferedReader output;
  private final PrintStream input;
  private final Map<Long, CompletableFuture<RemoteTaskRunner.Reply>> open =
      new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();
  private volatile boolean retired;
  private volatile boolean ended;

  /** A request that was sent. */
  interface Call {
    /** Waits for the reply, or cancels the request and throws. */
    RemoteTaskRunner.Reply await(BooleanSupplier cancelled) throws IOException;
  }

  private WorkerProcess(Process process) {
    this.process = process;
    this.output = process.inputReader(StandardCharsets.UTF_8);
    // It ignores write errors, which the exit code of the process explains better.
    this.input = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
  }

  /** Starts a worker and waits until it is ready. What else it prints goes to this JVM's log. */
  static WorkerProcess start(List<String> command) throws IOException {
    WorkerProcess worker =
        new WorkerProcess(
            new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
    worker.awaitReady();
    Thread reader = new Thread(worker::readAnswers, "worker answers");
    reader.setDaemon(true);
    reader.start();
    return worker;
  }

  private void awaitReady() throws IOException {
    for (String line = output.readLine();
        !WorkerLineProtocol.READY.equals(line);
        line = output.readLine()) {
      if (line == null) {
        throw new IOException(
            "a worker JVM did not start (exit code "
                + process.onExit().join().exitValue()
                + "); the executor's log has the reason");
      }
      log(line);
    }
  }

  Call send(String request) {
    long id = ids.incrementAndGet();
    CompletableFuture<RemoteTaskRunner.Reply> reply = new CompletableFuture<>();
    open.put(id, reply);
    input.println(id + " " + request);
    return cancelled -> await(id, reply, cancelled);
  }

  private RemoteTaskRunner.Reply await(
      long id, CompletableFuture<RemoteTaskRunner.Reply> reply, BooleanSupplier cancelled)
      throws IOException {
    try {
      while (!cancelled.getAsBoolean()) {
        try {
          return reply.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
          // A child process of the worker may keep its output open.
          if (ended || !isAlive()) {
            return reply.getNow(lost());
          }
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } finally {
      if (open.remove(id) != null && !reply.isDone()) {
        // The abandoned run may never end.
        retired = true;
        input.println(id);
      }
      endIfRetiredAndIdle();
    }
    throw new InterruptedIOException("the task was cancelled");
  }

  private RemoteTaskRunner.Reply lost() {
    int code = process.onExit().join().exitValue();
    return KILLED.contains(code)
        ? new RemoteTaskRunner.Reply(
            RemoteTaskRunner.Status.EXECUTOR_LOST, "its JVM was killed (exit code " + code + ")")
        : new RemoteTaskRunner.Reply(
            RemoteTaskRunner.Status.JVM_LOST, "its JVM ended with exit code " + code);
  }

  private void readAnswers() {
    try {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        receive(line);
      }
    } catch (IOException e) {
      log("cannot read from a worker JVM: " + e);
    } finally {
      retired = true;
      input.close();
      ended = true;
    }
  }

  private void receive(String line) {
    if (line.equals(WorkerLineProtocol.UNUSABLE)) {
      retire();
    } else if (line.startsWith(WorkerLineProtocol.ANSWER)
        && line.endsWith(WorkerLineProtocol.END)) {
      String[] words =
          line.substring(0, line.length() - WorkerLineProtocol.END.length()).split(" ", 3);
      CompletableFuture<RemoteTaskRunner.Reply> reply = open.get(Long.parseLong(words[1]));
      if (reply != null) {
        reply.complete(new RemoteTaskRunner.Reply(RemoteTaskRunner.Status.ANSWERED, words[2]));
      }
    } else {
      log(line);
    }
  }

  private static void log(String line) {
    if (!line.isEmpty()) {
      System.err.println(line);
    }
  }

  /** Ends the JVM once it has answered the requests that it has received. */
  void retire() {
    retired = true;
    endIfRetiredAndIdle();
  }

  boolean isRetired() {
    return retired || !isAlive();
  }

  boolean isAlive() {
    return process.isAlive();
  }

  /** Ends even a JVM that no longer reads its input. */
  void kill() {
    // The method of Process would also close the stream that another thread reads.
    process.toHandle().destroyForcibly();
  }

  private void endIfRetiredAndIdle() {
    if (retired && open.isEmpty()) {
      kill();
    }
  }
}
