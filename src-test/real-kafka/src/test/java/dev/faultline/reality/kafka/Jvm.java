package dev.faultline.reality.kafka;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** A child JVM with this class path. It exits when its parent does, even after SIGKILL. */
public final class Jvm implements AutoCloseable {
  /** Held here because a logger that is garbage collected loses its level. */
  private static final Logger FETCHER_LOG = Logger.getLogger("kafka.server.ReplicaFetcherThread");

  private final Process process;

  /** Starts a main class and appends its standard error to a log. */
  Jvm(Path log, String mainClass, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx384m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Jvm.class.getName(), mainClass));
    command.addAll(List.of(arguments));
    process = new ProcessBuilder(command).redirectError(Redirect.appendTo(log.toFile())).start();
  }

  /** The child's entry point: takes the main class and its arguments. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    useOneLineLogs();
    logRefusedFetches();
    Thread.ofPlatform().daemon().start(Jvm::haltWithParent);
    Class.forName(arguments[0])
        .getMethod("main", String[].class)
        .invoke(null, (Object) Arrays.copyOfRange(arguments, 1, arguments.length));
  }

  static void useOneLineLogs() {
    System.setProperty("java.util.logging.SimpleFormatter.format", "%1$tT.%1$tL %4$s %5$s%6$s%n");
  }

  /** A follower says only at debug level why it backs off. */
  private static void logRefusedFetches() {
    FETCHER_LOG.setLevel(Level.FINE);
    for (Handler handler : Logger.getLogger("").getHandlers()) {
      handler.setLevel(Level.FINE);
    }
  }

  /** The parent never writes to standard input, so the read returns when the parent is gone. */
  private static void haltWithParent() {
    try {
      System.in.readAllBytes();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    } finally {
      Runtime.getRuntime().halt(1);
    }
  }

  Stream<String> output() {
    return process.inputReader().lines();
  }

  /** Sends a signal, such as {@code TERM}. Unlike {@link Process#destroy}, it closes no pipe. */
  void signal(String name) throws IOException, InterruptedException {
    String command = "kill -s " + name + " " + process.pid();
    if (!process.isAlive() || new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
      throw new IOException("failed: " + command);
    }
  }

  int awaitExit() throws Exception {
    Wait.until("process " + process.pid() + " exits", () -> !process.isAlive());
    return process.exitValue();
  }

  void kill() {
    process.toHandle().destroyForcibly();
    process.onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
