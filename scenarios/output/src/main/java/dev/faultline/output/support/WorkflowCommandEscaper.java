package dev.faultline.output.support;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/**
 * Keeps the runner of GitHub Actions from reading output as a workflow command. It takes for one a
 * line that begins with {@code ::} after white space, or that has {@code ##[} anywhere (source:
 * {@code ActionCommand.cs} in actions/runner). The last character of either becomes a Unicode
 * escape, which means the same in a string of JSON.
 *
 * <p>It works on bytes, so that it also covers what the system under test prints.
 */
final class WorkflowCommandEscaper extends FilterOutputStream {
  private boolean isLineEmpty = true;

  /** The colons that begin the line, or -1 if it has other text. */
  private int leadingColons;

  private int hashes;

  WorkflowCommandEscaper(OutputStream out) {
    super(out);
  }

  /** Returns whether a process with these environment variables runs under GitHub Actions. */
  static boolean isNeededWith(Map<String, String> variables) {
    return "true".equals(variables.get("GITHUB_ACTIONS"));
  }

  private static byte[] unicodeEscape(char character) {
    return ("\\u" + HexFormat.of().toHexDigits(character)).getBytes(StandardCharsets.US_ASCII);
  }

  /** Writes one of Faultline's own commands, on a line of its own. */
  synchronized void writeCommand(String command) throws IOException {
    out.write(((isLineEmpty ? "" : "\n") + command).getBytes(StandardCharsets.UTF_8));
    write('\n');
    flush();
  }

  @Override
  public void write(int single) throws IOException {
    write(new byte[] {(byte) single}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) throws IOException {
    ByteArrayOutputStream escaped = new ByteArrayOutputStream(length);
    for (int i = from; i < from + length; i++) {
      append(bytes[i], escaped);
    }
    escaped.writeTo(out);
  }

  private void append(byte next, ByteArrayOutputStream escaped) {
    if (next == ':' && leadingColons == 1) {
      escaped.writeBytes(unicodeEscape(':'));
    } else if (next == '[' && hashes == 2) {
      escaped.writeBytes(unicodeEscape('['));
    } else {
      escaped.write(next);
    }
    isLineEmpty = next == '\n';
    if (next == '\n' || next == '\r') {
      leadingColons = 0;
      hashes = 0;
    } else if (next > ' ' && next < 0x7f) {
      // Any other byte may be part of a character that the runner trims or ignores.
      leadingColons = next == ':' && leadingColons == 0 ? 1 : -1;
      hashes = next == '#' ? Math.min(2, hashes + 1) : 0;
    } else if (next == ' ') {
      hashes = 0;
    }
  }
}
