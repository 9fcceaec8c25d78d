package dev.faultline.cli.support;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.ProgressMonitor;
import dev.faultline.cli.terminal.CampaignBar;
import dev.faultline.cli.terminal.ControlCharacters;
import dev.faultline.cli.terminal.Ink;
import dev.faultline.cli.terminal.LateBar;
import java.io.BufferedWriter;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Ansi;

/**
 * The environment of the process: its streams, variables and terminal. Tests supply their own.
 *
 * @param in what is typed, or comes from a pipe
 * @param out for results
 * @param err for errors and warnings
 * @param ink how both look
 * @param interactive does a person watch?
 * @param library the folder of the scenario library, if it is installed
 * @param folder where it was started
 * @param command how the program was called, for commands to copy
 * @param version which program it is
 * @param variables the variables of the process
 * @param interruption Ctrl-C
 */
public record CliEnvironment(
    InputStream in,
    PrintWriter out,
    PrintWriter err,
    Ink ink,
    boolean interactive,
    Optional<Path> library,
    Path folder,
    String command,
    String version,
    Map<String, String> variables,
    Interruption interruption)
    implements ProgressMonitor {

  /**
   * Those of this process.
   *
   * @param verbatim do control characters in results stay as they are?
   */
  public static CliEnvironment ofProcess(
      String version, Interruption interruption, boolean verbatim) {
    // Editors and build servers say so when they show control codes as they are.
    boolean able = !"dumb".equals(System.getenv("TERM"));
    boolean colours = able && Ansi.AUTO.enabled();
    return new CliEnvironment(
        System.in,
        verbatim
            ? new PrintWriter(new StandardOutput(), false, System.out.charset())
            : writer(new StandardOutput(), System.out.charset(), colours),
        writer(System.err, System.err.charset(), colours),
        new Ink(colours, System.out.charset().newEncoder().canEncode('→')),
        // The launcher knows whether errors go to a terminal; Java can only guess.
        able
            && Boolean.parseBoolean(
                System.getProperty("faultline.interactive", Boolean.toString(colours))),
        Optional.ofNullable(System.getProperty("faultline.library")).map(Path::of),
        Path.of("").toAbsolutePath(),
        System.getProperty("faultline.command", "faultline"),
        version,
        System.getenv(),
        interruption);
  }

  public static PrintWriter writer(OutputStream stream, Charset charset, boolean colours) {
    return new PrintWriter(
        ControlCharacters.escaping(
            new BufferedWriter(new OutputStreamWriter(stream, charset)), colours));
  }

  /** A progress bar for a task that may take long. */
  @Override
  public LateBar startTask(String name) {
    return new LateBar(name, ink, interactive);
  }

  @Override
  public boolean isCancelled() {
    return interruption.happened();
  }

  /** A progress bar for a campaign. */
  public CampaignBar bar(CampaignSettings settings) {
    return new CampaignBar(settings, ink, interactive);
  }

  /** Passes on what a loader says about data files. */
  public void remark(String line) {
    complain("faultline: " + line);
  }

  /** Prints a warning. */
  public void warn(String warning) {
    complain("faultline: warning: " + warning);
  }

  /** A message for people, in characters that they see. */
  public void complain(@Nullable String message) {
    out.flush();
    err.println(ink.legible(String.valueOf(message)));
    err.flush();
  }
}
