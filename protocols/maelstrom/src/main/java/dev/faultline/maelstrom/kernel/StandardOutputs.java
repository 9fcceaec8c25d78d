package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.FileStatus;
import dev.faultline.maelstrom.linux.Pipe;
import dev.faultline.maelstrom.process.EndCause;
import dev.faultline.maelstrom.process.ProcessOutput;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a program prints. The supervisor takes the bytes from the program's memory, so the two pipes
 * stay empty and serve only to recognize the streams.
 */
public final class StandardOutputs {
  private static final int MAX_LINE_BYTES = 16 << 20;

  private final VirtualClock clock;
  private final Channel stdout;
  private final Channel stderr;
  private final RateLimit lineLimit;
  private final RateLimit byteLimit;
  private final Deque<Printed> printed = new ArrayDeque<>();
  private boolean hasSentMessage;

  private record Printed(long time, ProcessOutput output) {}

  /** Standard output or standard error. */
  public final class Channel {
    private final Pipe pipe;
    private final Function<String, ProcessOutput> toOutput;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();

    private Channel(Pipe pipe, Function<String, ProcessOutput> toOutput) {
      this.pipe = pipe;
      this.toOutput = toOutput;
    }

    /** Appends bytes, which are fetched only if their length is within the limit. */
    public void write(long length, Supplier<byte[]> content) {
      byteLimit.add(length);
      byte[] bytes = content.get();
      int start = 0;
      for (int i = 0; i < bytes.length; i++) {
        if (bytes[i] == '\n') {
          append(bytes, start, i);
          lineLimit.add(1);
          endLine();
          start = i + 1;
        }
      }
      append(bytes, start, bytes.length);
    }

    private void append(byte[] bytes, int from, int to) {
      if (line.size() + to - from > MAX_LINE_BYTES) {
        throw new NodeEndedException(EndCause.LIMIT, "printed a line of more than 16 MiB");
      }
      line.write(bytes, from, to - from);
    }

    private void endLine() {
      String text = line.toString(StandardCharsets.UTF_8);
      line.reset();
      String withoutBreak = text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
      printed.add(new Printed(clock.now(), toOutput.apply(withoutBreak)));
      hasSentMessage |= this == stdout;
    }
  }

  StandardOutputs(VirtualClock clock, Pipe stdout, Pipe stderr) {
    this.clock = clock;
    this.stdout = new Channel(stdout, ProcessOutput.Stdout::new);
    this.stderr = new Channel(stderr, ProcessOutput.Stderr::new);
    this.lineLimit =
        new RateLimit(clock, 100_000, EndCause.LIMIT, "printed more than 100,000 lines");
    this.byteLimit = new RateLimit(clock, 64 << 20, EndCause.LIMIT, "printed more than 64 MiB");
  }

  /** Returns the stream that a file is, if it is one of the two. */
  public Optional<Channel> channel(FileStatus file) {
    return stdout.pipe.is(file)
        ? Optional.of(stdout)
        : stderr.pipe.is(file) ? Optional.of(stderr) : Optional.empty();
  }

  /** Returns what follows the last line break on standard output. */
  public String unterminatedOutput() {
    return stdout.line.toString(StandardCharsets.UTF_8);
  }

  boolean hasSentMessage() {
    return hasSentMessage;
  }

  /** Removes the lines that were printed up to a time. */
  List<ProcessOutput> takeUntil(long time) {
    List<ProcessOutput> lines = new ArrayList<>();
    while (!printed.isEmpty() && printed.element().time() <= time) {
      lines.add(printed.remove().output());
    }
    return lines;
  }

  long nextTime() {
    return printed.isEmpty() ? VirtualClock.NEVER : printed.element().time();
  }

  /** Ends the last line of a program that has exited; it may say why. */
  void endErrorLine() {
    if (stderr.line.size() > 0) {
      stderr.endLine();
    }
  }
}
