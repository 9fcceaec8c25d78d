package dev.faultline.output.terminal;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarConsumer;
import org.jline.nativ.JLineNativeLoader;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/**
 * Draws a progress bar on stderr. Unlike the progress-bar library's own consumer, it does not
 * intercept Ctrl-C.
 */
final class ProgressBarRenderer implements ProgressBarConsumer {
  private static final int UNKNOWN_WIDTH = 80;
  private static final String ERASE_TO_LINE_END = "\u001b[K";

  private final PrintStream out;
  private final Terminal terminal;

  private ProgressBarRenderer(PrintStream out, Terminal terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  static ProgressBarRenderer ofProcess() {
    try {
      Terminal terminal =
          TerminalBuilder.builder()
              .system(true)
              .systemOutput(TerminalBuilder.SystemOutput.SysErr)
              .dumb(true)
              .nativeSignals(false)
              .build();
      deleteExtractedLibrary();
      return new ProgressBarRenderer(System.err, terminal);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** JLine leaves it to {@code deleteOnExit}, which {@code Runtime.halt} after Ctrl-C skips. */
  private static void deleteExtractedLibrary() {
    String library = JLineNativeLoader.getNativeLibraryPath();
    // Only an extracted library has a lock file. Windows refuses to delete a loaded one.
    if (library != null && new File(library + ".lck").delete()) {
      var unused = new File(library).delete();
    }
  }

  /** Closes a bar and erases it. */
  static void erase(ProgressBar bar) {
    // The library would swallow the interrupt that cancels a command.
    boolean isInterrupted = Thread.interrupted();
    bar.close();
    // If the library had not drawn the bar yet, the first call has drawn it instead.
    bar.close();
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public int getMaxRenderedLength() {
    int width = terminal.getWidth();
    return width > 0 ? width : UNKNOWN_WIDTH;
  }

  @Override
  public void accept(String line) {
    out.print("\r" + line + ERASE_TO_LINE_END);
    out.flush();
  }

  @Override
  public void clear() {
    accept("");
    out.print("\r");
    out.flush();
  }

  @Override
  public void close() {
    try {
      terminal.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
