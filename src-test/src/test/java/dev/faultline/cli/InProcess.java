package dev.faultline.cli;

import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.CommandListener;
import dev.faultline.output.support.InterruptHandler;
import dev.faultline.output.support.VerbosityOptions;
import dev.faultline.output.terminal.TerminalStyle;
import java.io.ByteArrayInputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.ParseResult;

/**
 * Runs the command line in this JVM, which saves starting and warming up another. It is in this
 * package because {@link Faultline} has no public entry point but {@link Main}, which exits.
 */
public final class InProcess {
  private static final Path LIBRARY =
      Path.of(System.getProperty("faultline.root", "..")).resolve("scenarios/library");

  private InProcess() {}

  /**
   * The outcome of a command.
   *
   * @param output standard output and standard error, interleaved as on a terminal
   */
  public record Done(int exit, String output) {}

  /** Runs a command with the checkout's library. It is verbose, so that it shows every figure. */
  public static Done run(String... arguments) {
    return run(LIBRARY, "", List.of(arguments), "1");
  }

  /** Like {@link #run(String...)}, with the default output. */
  public static Done runConcise(String... arguments) {
    return run(LIBRARY, "", List.of(arguments));
  }

  /** Runs a command as it is typed, with this library and this text on standard input. */
  public static Done run(Path library, String input, List<String> arguments) {
    return run(library, input, arguments, "");
  }

  private static Done run(Path library, String input, List<String> arguments, String verbose) {
    StringWriter output = new StringWriter();
    int exit = program(library, input, output, verbose).run(arguments.toArray(String[]::new));
    return new Done(exit, output.toString());
  }

  /** Parses a command without running it; throws if it is not valid. */
  public static ParseResult parse(List<String> arguments) {
    String[] words = arguments.toArray(String[]::new);
    return program(LIBRARY, "", new StringWriter(), "").command(words).parseArgs(words);
  }

  private static Faultline program(
      Path library, String input, StringWriter output, String verbose) {
    return new Faultline(
        new CliEnvironment(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            new PrintWriter(output),
            new PrintWriter(output),
            new TerminalStyle(false, true),
            false,
            Optional.of(library),
            Path.of("").toAbsolutePath(),
            "./faultline",
            Version.current().toString(),
            variables(verbose),
            new Uninterrupted(),
            CommandListener.NONE));
  }

  /** On GitHub Actions, the campaign of a test would be added to the summary of the job. */
  private static Map<String, String> variables(String verbose) {
    Map<String, String> variables = new HashMap<>(System.getenv());
    variables.keySet().removeIf(name -> name.startsWith("GITHUB_"));
    variables.put(VerbosityOptions.VARIABLE, verbose);
    return variables;
  }

  private record Uninterrupted() implements InterruptHandler {
    @Override
    public void listen() {}

    @Override
    public boolean happened() {
      return false;
    }
  }
}
