package dev.faultline.output.support;

import dev.faultline.output.terminal.TerminalEscapeSanitizer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;

/** Standard error under GitHub Actions, where only {@link #printCommand} can print a command. */
final class AnnotatingWriter extends PrintWriter {
  private final WorkflowCommandEscaper escaper;

  /** Creates a writer whose ordinary text reaches {@code escaper} through {@code text}. */
  AnnotatingWriter(Writer text, WorkflowCommandEscaper escaper) {
    super(text);
    this.escaper = escaper;
  }

  void printCommand(String command) {
    flush();
    try {
      escaper.writeCommand(TerminalEscapeSanitizer.escaped(command, false));
    } catch (IOException e) {
      setError();
    }
  }
}
