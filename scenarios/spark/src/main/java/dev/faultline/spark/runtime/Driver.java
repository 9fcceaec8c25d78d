package dev.faultline.spark.runtime;

import dev.faultline.cli.Faultline;
import dev.faultline.cli.Version;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.ShutdownHandler;
import dev.faultline.spark.shared.RemoteTaskRunner;
import java.nio.file.Path;
import java.util.List;

/** Runs the command in Spark's driver. */
public final class Driver {
  private static final List<String> COMMANDS = List.of("fuzz", "sweep", "--version");

  private Driver() {}

  /**
   * Runs a command and ends the process with its exit code.
   *
   * @param folder for temporary files
   */
  public static void run(RemoteTaskRunner tasks, Path folder, String[] arguments) {
    // Progress is shown as lines, because Spark and the failures share the terminal.
    System.setProperty("faultline.interactive", "false");
    System.setProperty("java.awt.headless", "true");
    System.setProperty("slf4j.internal.verbosity", "ERROR");
    ShutdownHandler interruption = new ShutdownHandler();
    CliEnvironment environment =
        CliEnvironment.ofProcess(Version.current().toString(), interruption, false);
    System.setOut(System.err);
    interruption.exit(executeAndClose(tasks, folder, environment, arguments));
  }

  /**
   * Runs a command and returns its exit code. If it threw, Spark would exit with 1, as for a
   * violation.
   */
  public static int executeAndClose(
      RemoteTaskRunner tasks, Path folder, CliEnvironment environment, String... arguments) {
    try (tasks) {
      return execute(tasks, folder, environment, arguments);
    } catch (Throwable thrown) {
      environment.complain(
          "faultline: the driver failed: " + thrown.toString().lines().findFirst().orElse(""));
      return ExitCode.INTERNAL_ERROR;
    }
  }

  private static int execute(
      RemoteTaskRunner tasks, Path folder, CliEnvironment environment, String... arguments) {
    if (arguments.length == 0 || !COMMANDS.contains(arguments[0])) {
      String got = arguments.length == 0 ? "nothing" : "'" + arguments[0] + "'";
      environment.complain("faultline: expected the command fuzz or sweep on Spark, got " + got);
      return ExitCode.BAD_INPUT;
    }
    return Faultline.runOn(
        new SparkExecutionCluster(tasks, folder, environment), environment, arguments);
  }
}
