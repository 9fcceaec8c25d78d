package dev.faultline.output.support;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.Locale;

/**
 * Standard output that reports write errors, unlike {@link System#out}. It ignores a broken pipe,
 * such as after {@code head} exits.
 */
public final class StandardOutput extends FilterOutputStream {
  private boolean readerClosed;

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
    if (readerClosed) {
      return;
    }
    try {
      out.write(bytes, from, length);
    } catch (IOException e) {
      readerClosed = isBrokenPipe(e);
      if (!readerClosed) {
        throw e;
      }
    }
  }

  /** Detects a broken pipe by its message, which is localized; Java exposes no error code. */
  private static boolean isBrokenPipe(IOException failure) {
    String words = String.valueOf(failure.getMessage());
    return words.toLowerCase(Locale.ROOT).contains("pipe") || words.equals(brokenPipeMessage());
  }

  /** Returns this system's message for a broken pipe, by breaking one. */
  public static String brokenPipeMessage() {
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
