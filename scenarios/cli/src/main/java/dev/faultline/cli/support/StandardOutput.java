package dev.faultline.cli.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Locale;

/**
 * Standard output, which tells when it cannot be written, as {@link System#out} does not. A reader
 * that has left, as {@code head} does, wants no more, and that is no trouble.
 */
public final class StandardOutput extends FilterOutputStream {
  private boolean left;

  public StandardOutput() {
    this(new FileOutputStream(FileDescriptor.out));
  }

  public StandardOutput(OutputStream out) {
    super(out);
  }

  @Override
  public void write(int single) throws IOException {
    write(new byte[] {(byte) single}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int from, int length) throws IOException {
    if (left) {
      return;
    }
    try {
      out.write(bytes, from, length);
    } catch (IOException e) {
      left = isBrokenPipe(e);
      if (!left) {
        throw e;
      }
    }
  }

  /** Java has only the words of the system for it, in the language of the user. */
  private static boolean isBrokenPipe(IOException trouble) {
    String words = String.valueOf(trouble.getMessage());
    return words.toLowerCase(Locale.ROOT).contains("pipe") || words.equals(wordsForBrokenPipe());
  }

  /** What the system says of a pipe that was broken on purpose. */
  public static String wordsForBrokenPipe() {
    try {
      Pipe pipe = Pipe.open();
      pipe.source().close();
      try (Pipe.SinkChannel sink = pipe.sink()) {
        sink.write(ByteBuffer.allocate(1));
      }
      return "";
    } catch (IOException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
