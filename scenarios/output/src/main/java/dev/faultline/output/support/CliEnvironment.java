package dev.faultline.output.support;

import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.output.terminal.DelayedProgressBar;
import dev.faultline.output.terminal.TerminalEscapeSanitizer;
import dev.faultline.output.terminal.TerminalStyle;
import dev.faultline.scenario.ScenarioException;
import java.io.BufferedWriter;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/**
 * The environment of the process: its streams, variables and terminal. Tests supply their own.
 *
 * @param in standard input
 * @param out for results
 * @param err for errors and warnings
 * @param ink the text style of both streams
 * @param interactive whether stderr is a terminal that can show progress bars
 * @param library the folder of the scenario library, if it is installed
 * @param folder the working directory
 * @param command how the program was called, for commands to copy
 * @param version the version of Faultline
 * @param variables the environment variables
 * @param interruption reports Ctrl-C
 * @param listener is told the command's inputs and results
 * @param files writes the command's files
 */
public record CliEnvironment(
    InputStream in,
    PrintWriter out,
    PrintWriter err,
    TerminalStyle ink,
    boolean interactive,
    Optional<Path> library,
    Path folder,
    String command,
    String version,
    Map<String, String> variables,
    InterruptHandler interruption,
    CommandListener listener,
    OutputFiles files)
    implements ProgressMonitor {
  /** Creates the environment of a command that has not read any input yet. */
  public CliEnvironment(
      InputStream in,
      PrintWriter out,
      PrintWriter err,
      TerminalStyle ink,
      boolean interactive,
      Optional<Path> library,
      Path folder,
      String command,
      String version,
      Map<String, String> variables,
      InterruptHandler interruption,
      CommandListener listener) {
    this(
        in,
        out,
        err,
        ink,
        interactive,
        library,
        folder,
        command,
        version,
        variables,
        interruption,
        listener,
        new OutputFiles(note -> complain(out, err, ink, "faultline: " + note)));
  }

  /**
   * Returns this process's environment; {@code verbatim} leaves stdout unescaped, in UTF-8. Under
   * GitHub Actions it also replaces {@link System#err}, to which users' code may print.
   */
  public static CliEnvironment ofProcess(
      String version, InterruptHandler interruption, boolean verbatim) {
    // Editors and CI servers set TERM=dumb when they do not interpret control codes.
    boolean interpretsControlCodes = !"dumb".equals(System.getenv("TERM"));
    boolean colours = interpretsControlCodes && Ansi.AUTO.enabled();
    OutputStream out = new StandardOutput();
    PrintWriter err = writer(System.err, System.err.charset(), colours);
    if (WorkflowCommandEscaper.isNeededWith(System.getenv())) {
      out = new WorkflowCommandEscaper(out);
      WorkflowCommandEscaper escaper = new WorkflowCommandEscaper(System.err);
      System.setErr(new PrintStream(escaper, true, System.err.charset()));
      err = new AnnotatingWriter(writer(System.err, System.err.charset(), colours), escaper);
    }
    return new CliEnvironment(
        System.in,
        verbatim
            ? new PrintWriter(new StandardOutput(), false, StandardCharsets.UTF_8)
            : writer(out, System.out.charset(), colours),
        err,
        new TerminalStyle(colours, System.out.charset().newEncoder().canEncode('→')),
        // The launcher knows whether errors go to a terminal; Java can only guess.
        interpretsControlCodes
            && Boolean.parseBoolean(
                System.getProperty("faultline.interactive", Boolean.toString(colours))),
        Optional.ofNullable(System.getProperty("faultline.library")).map(Path::of),
        Path.of("").toAbsolutePath(),
        System.getProperty("faultline.command", "faultline"),
        version,
        System.getenv(),
        interruption,
        CommandListener.NONE);
  }

  /** Returns the environment of a command that another one runs. */
  public CliEnvironment nested(
      PrintWriter out, PrintWriter err, InterruptHandler interruption, CommandListener listener) {
    return with(out, err, interactive, interruption, listener);
  }

  /** Returns the environment of a command whose output nobody reads. */
  public CliEnvironment silent(InterruptHandler interruption) {
    PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
    return with(nowhere, nowhere, false, interruption, listener);
  }

  private CliEnvironment with(
      PrintWriter out,
      PrintWriter err,
      boolean interactive,
      InterruptHandler interruption,
      CommandListener listener) {
    return new CliEnvironment(
        in,
        out,
        err,
        ink,
        interactive,
        library,
        folder,
        command,
        version,
        variables,
        interruption,
        listener);
  }

  public static PrintWriter writer(OutputStream stream, Charset charset, boolean colours) {
    return new PrintWriter(
        TerminalEscapeSanitizer.escaping(
            new BufferedWriter(new OutputStreamWriter(stream, charset)), colours));
  }

  @Override
  public DelayedProgressBar startTask(String name) {
    return new DelayedProgressBar(name, ink, interactive);
  }

  @Override
  public boolean isCancelled() {
    return interruption.happened();
  }

  /** Prints to stderr the diagnostics that no summary shows. */
  public void report(Diagnostics diagnostics) {
    diagnostics.lines().forEach(this::remark);
  }

  /** Prints a line to stderr, after the program's name. */
  public void remark(String line) {
    complain("faultline: " + line);
  }

  /** Returns a quoted command line of this program, for the user to copy. */
  public String commandLine(ClassPathOption classPath, String subcommand, Object argument) {
    return ShellCommand.of(command, classPath, List.of(subcommand, argument.toString()));
  }

  /** Returns the program's name, quoted for a shell. */
  public String quotedCommand() {
    return ShellCommand.program(command);
  }

  /** Returns the file that a scenario argument names; see {@link ScenarioFinder#find}. */
  public Path findScenario(String argument) {
    Path file;
    try {
      file = new ScenarioFinder(library, quotedCommand()).find(argument);
    } catch (ScenarioException e) {
      listener.onMissingScenario(argument);
      throw e;
    }
    listener.onScenario(file);
    files.addInput(file);
    return file;
  }

  /** Prints a line of progress. Like a bar, it is no result, and so bypasses {@link #err}. */
  public static void printProgress(String line) {
    System.err.println("faultline: " + line);
  }

  /** Prints to stdout and flushes it. */
  public void print(String text) {
    out.print(text);
    out.flush();
  }

  /** Prints a workflow command for GitHub Actions, which any other method would escape. */
  public void annotate(String command) {
    if (err instanceof AnnotatingWriter annotating) {
      out.flush();
      annotating.printCommand(ink.legible(command));
    } else {
      complain(command);
    }
  }

  public void warn(String warning) {
    complain("faultline: warning: " + warning);
  }

  /** Prints a message to stderr, in characters that the terminal can show. */
  public void complain(@Nullable String message) {
    complain(out, err, ink, message);
  }

  private static void complain(
      PrintWriter out, PrintWriter err, TerminalStyle ink, @Nullable String message) {
    out.flush();
    err.println(ink.legible(String.valueOf(message)));
    err.flush();
  }
}
