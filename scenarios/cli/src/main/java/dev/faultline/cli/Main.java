package dev.faultline.cli;

import dev.faultline.cli.command.run.VerificationRerunCommand;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ShutdownHandler;
import org.apiguardian.api.API;

/** The entry point of the {@code faultline} command. */
@API(status = API.Status.STABLE)
public final class Main {
  private Main() {}

  /** Runs a command and ends the process with its exit code. */
  public static void main(String[] arguments) {
    ShutdownHandler interruption = new ShutdownHandler();
    interruption.exit(run(interruption, arguments));
  }

  static int run(ShutdownHandler interruption, String... arguments) {
    if (arguments.length > 1) {
      ParserPreloader.start();
    }
    // The first JVM compares the second JVM's output with its own, character by character.
    boolean verbatim = arguments.length > 0 && arguments[0].equals(VerificationRerunCommand.NAME);
    CliEnvironment environment =
        CliEnvironment.ofProcess(Version.current().toString(), interruption, verbatim);
    // Anything that the system under test prints is debug output, so it goes to stderr.
    System.setOut(System.err);
    return new Faultline(environment).run(arguments);
  }
}
