package dev.faultline.spark.runtime;

import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ShutdownHandler;
import dev.faultline.spark.shared.WorkerLineProtocol;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The main class of a worker JVM. It runs each request on a thread; see {@link WorkerLineProtocol}.
 */
public final class Worker {
  private final PrintStream output =
      new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8);
  private final Set<String> wanted = ConcurrentHashMap.newKeySet();
  private final WorkerRequestRunner runner;

  private Worker(Path data) {
    this.runner = new WorkerRequestRunner(data);
  }

  /** Takes the data folder as its only argument. */
  public static void main(String[] arguments) throws IOException {
    // Its hook delays a System.exit of the system under test, so that the watchdog can report it.
    ShutdownHandler unused = new ShutdownHandler();
    BufferedReader input =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    System.setIn(InputStream.nullInputStream());
    System.setOut(System.err);
    int code = ExitCode.INTERNAL_ERROR;
    try {
      new Worker(Path.of(arguments[0])).serve(input);
      code = ExitCode.AS_EXPECTED;
    } finally {
      // Hung threads and the hooks of the system under test must not keep the JVM alive.
      Runtime.getRuntime().halt(code);
    }
  }

  private void serve(BufferedReader input) throws IOException {
    print(WorkerLineProtocol.READY);
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      String[] words = line.split(" ", 2);
      if (words.length == 1) {
        wanted.remove(words[0]);
      } else {
        wanted.add(words[0]);
        Thread thread = new Thread(() -> answer(words[0], words[1]), "request-" + words[0]);
        thread.setUncaughtExceptionHandler(Worker::halt);
        thread.start();
      }
    }
  }

  private void answer(String id, String request) {
    WorkerResponse answer = runner.run(WorkerRequest.parse(request), () -> !wanted.contains(id));
    // A cancelled range may have abandoned a run, and that run may never end.
    if (!wanted.remove(id) || answer.trouble().isPresent()) {
      print(WorkerLineProtocol.UNUSABLE);
    }
    print(WorkerLineProtocol.ANSWER + " " + id + " " + answer.toJson() + WorkerLineProtocol.END);
  }

  /** Ends the JVM, because the executor would otherwise wait for the answer forever. */
  private static void halt(Thread thread, Throwable thrown) {
    try {
      System.err.println(thread.getName() + " failed: " + thrown);
    } finally {
      Runtime.getRuntime().halt(ExitCode.INTERNAL_ERROR);
    }
  }

  /** Begins with a line break, because the JVM writes its own messages to the same stream. */
  private void print(String line) {
    output.print("\n" + line + "\n");
    output.flush();
  }
}
