package dev.faultline.debugger;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.util.Optional;

/** A prompt without line editing, for a pipe, a file or a dumb terminal. */
public final class PlainLinePrompt implements Prompt {
  private final BufferedReader in;
  private final PrintWriter out;
  private final boolean echo;

  /** Creates a prompt; {@code echo} prints each command, which a terminal does by itself. */
  public PlainLinePrompt(BufferedReader in, PrintWriter out, boolean echo) {
    this.in = in;
    this.out = out;
    this.echo = echo;
  }

  @Override
  public Optional<String> read(String place, Choices choices) {
    try {
      if (!echo) {
        out.print(place + "> ");
        out.flush();
      }
      Optional<String> line = Optional.ofNullable(in.readLine());
      if (echo) {
        line.ifPresent(text -> out.println(place + "> " + text));
      }
      return line;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
