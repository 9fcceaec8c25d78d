package dev.faultline.debugger;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jline.terminal.spi.SystemStream;
import org.jline.terminal.spi.TerminalProvider;
import org.jline.utils.OSUtils;

/** An interactive prompt with history and tab completion. */
public final class Keyboard implements Prompt, AutoCloseable {
  private static final int DEFAULT_WIDTH = 96;

  private final Terminal terminal;
  private final Prompt lines;
  private final Optional<LineReader> editor;
  private Choices choices = words -> Map.of();

  private Keyboard(Terminal terminal, Prompt lines) {
    this.terminal = terminal;
    this.lines = lines;
    this.editor =
        terminal.getType().startsWith(Terminal.TYPE_DUMB)
            ? Optional.empty()
            : Optional.of(editor(terminal));
  }

  private LineReader editor(Terminal on) {
    DefaultParser plain = new DefaultParser();
    plain.setQuoteChars(new char[0]);
    plain.setEscapeChars(new char[0]);
    return LineReaderBuilder.builder()
        .terminal(on)
        .parser(plain)
        .completer((reader, line, candidates) -> complete(line, candidates))
        .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
        .option(LineReader.Option.CASE_INSENSITIVE, true)
        .build();
  }

  /** Returns whether standard input is a terminal rather than a file or a pipe. */
  public static boolean isThere() {
    try {
      // The exec provider calls a system tool, so piped input loads no native library.
      return TerminalProvider.load(OSUtils.IS_WINDOWS ? "jni" : "exec")
          .isSystemStream(SystemStream.Input);
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Opens the terminal of this process.
   *
   * @param lines the fallback for a pipe, a file or a dumb terminal
   */
  public static Keyboard ofProcess(Prompt lines) {
    try {
      Terminal terminal = TerminalBuilder.builder().system(true).dumb(true).build();
      return new Keyboard(terminal, lines);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the terminal's width in columns. */
  public int width() {
    return terminal.getWidth() > 0 ? terminal.getWidth() : DEFAULT_WIDTH;
  }

  @Override
  public Optional<String> read(String place, Choices possible) {
    if (editor.isEmpty()) {
      return lines.read(place, possible);
    }
    choices = possible;
    try {
      return Optional.of(editor.get().readLine(place + "> "));
    } catch (UserInterruptException e) {
      return Optional.of("");
    } catch (EndOfFileException e) {
      return Optional.empty();
    }
  }

  private void complete(ParsedLine line, List<Candidate> candidates) {
    choices
        .after(line.words().subList(0, line.wordIndex()))
        .forEach((word, about) ->
            candidates.add(
                new Candidate(word, word, null, about.isEmpty() ? null : about, null, null, true)));
  }

  @Override
  public void onInterruption(Runnable stop) {
    terminal.handle(Terminal.Signal.INT, signal -> stop.run());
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
