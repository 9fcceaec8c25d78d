package dev.faultline.output.support;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Opens a page in the desktop's default browser. */
public final class BrowserLauncher {

  /** How long to wait for the launch command: it fails at once, but may keep running on success. */
  private static final long TIMEOUT_MILLIS = 2_000;

  private BrowserLauncher() {}

  /** Opens the file, or tells the user that no browser can be started. */
  public static void show(Path page, CliEnvironment environment) {
    show(page.toAbsolutePath().toUri(), "file yourself: " + page, environment);
  }

  /** Opens the address, or tells the user that no browser can be started. */
  public static void show(URI page, CliEnvironment environment) {
    show(page, "address yourself: " + page, environment);
  }

  /** Refuses {@code --open} beside {@code --no-files}. */
  public static void requireFiles(boolean open, boolean noFiles, CommandSpec command) {
    if (open && noFiles) {
      throw new ParameterException(
          command.commandLine(),
          "--open cannot be combined with --no-files, because it opens a written file");
    }
  }

  private static void show(URI page, String advice, CliEnvironment environment) {
    try {
      open(page);
    } catch (IOException e) {
      environment.complain("faultline: cannot start a browser; open this " + advice);
    }
  }

  private static void open(URI page) throws IOException {
    List<String> words = new ArrayList<>(opener(System.getProperty("os.name", "")));
    words.add(page.toString());
    Process opener =
        new ProcessBuilder(words)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      if (opener.waitFor(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS) && opener.exitValue() != 0) {
        throw new IOException(words.getFirst() + " ended with exit code " + opener.exitValue());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  static List<String> opener(String system) {
    String name = system.toLowerCase(Locale.ROOT);
    if (name.startsWith("mac")) {
      return List.of("open");
    }
    return name.startsWith("windows")
        ? List.of("rundll32", "url.dll,FileProtocolHandler")
        : List.of("xdg-open");
  }
}
