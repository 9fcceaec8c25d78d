package dev.faultline.execution;

import dev.faultline.outside.Agent;
import dev.faultline.scenario.SecretVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Runs this program in a JVM with different hash codes, locale, time zone, garbage collector and
 * heap size. None of these may affect a run.
 */
public final class DeterminismCheckJvm implements AutoCloseable {
  /**
   * The name of the command line's main class, which the second JVM needs on its class path. It is
   * a string because the command-line module depends on this one. The class is stable API.
   */
  public static final String MAIN = "dev.faultline.cli.Main";

  private static final long MEGABYTE = 1024 * 1024;
  private static final List<String> OTHER_SETTINGS =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:hashCode=3",
          "-XX:+UseParallelGC",
          "-XX:-UsePerfData",
          "-Xlog:disable",
          "--enable-native-access=ALL-UNNAMED",
          "-Duser.language=tr",
          "-Duser.country=TR",
          "-Duser.timezone=Pacific/Chatham");

  /**
   * The environment variables that pass options to a JVM. Any choice of garbage collector is
   * removed from them for the second JVM, because a JVM refuses to start with two collectors.
   */
  private static final List<String> VARIABLES_WITH_OPTIONS =
      List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

  private static final Pattern COLLECTOR =
      Pattern.compile("-XX:[+-]Use(Serial|Parallel|G1|Z|Shenandoah|Epsilon)GC\\b");

  private final Process process;
  private final Path errors;

  private DeterminismCheckJvm(Process process, Path errors) {
    this.process = process;
    this.errors = errors;
  }

  /** Starts the program in a second JVM with these command-line arguments. */
  static DeterminismCheckJvm start(List<String> arguments, SecretVariables secrets)
      throws IOException {
    return start(List.of(), arguments, secrets);
  }

  /** Like {@link #start(List, SecretVariables)}, with further options for the JVM. */
  static DeterminismCheckJvm start(
      List<String> options, List<String> arguments, SecretVariables secrets) throws IOException {
    Path errors = Files.createTempFile("faultline-second-jvm-", ".txt");
    List<String> command = new ArrayList<>();
    command.add(JavaExecutable.PATH);
    command.addAll(OTHER_SETTINGS);
    command.addAll(options);
    command.addAll(Agent.options());
    command.add("-Xmx" + otherHeapMegabytes() + "m");
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN));
    command.addAll(arguments);
    try {
      ProcessBuilder builder = new ProcessBuilder(command).redirectError(errors.toFile());
      VARIABLES_WITH_OPTIONS.forEach(each ->
          builder
              .environment()
              .computeIfPresent(each, (name, value) -> COLLECTOR.matcher(value).replaceAll("")));
      builder.environment().putAll(secrets.environment());
      Process process = builder.start();
      return new DeterminismCheckJvm(process, errors);
    } catch (IOException e) {
      Files.delete(errors);
      throw e;
    }
  }

  /** Returns a heap size that differs from this JVM's, but is not much smaller. */
  private static long otherHeapMegabytes() {
    return Math.max(64, Runtime.getRuntime().maxMemory() / MEGABYTE * 7 / 8);
  }

  InputStream output() {
    return process.getInputStream();
  }

  /**
   * Waits for the process to exit.
   *
   * @throws IOException if it failed; the message has the last line of its standard error
   */
  void requireSuccess() throws IOException {
    int code = waitFor();
    if (code != 0) {
      throw new IOException("the second JVM failed: " + lastError().orElse("exit code " + code));
    }
  }

  private Optional<String> lastError() throws IOException {
    return Files.readString(errors).lines().reduce((first, second) -> second);
  }

  private int waitFor() throws IOException {
    try {
      return process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  /** Terminates the process if it is still running. */
  @Override
  public void close() throws IOException {
    process.destroy();
    process.onExit().join(); // unlike waitFor, it also waits on an interrupted thread
    Files.delete(errors);
  }
}
