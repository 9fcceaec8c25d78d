package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.Descriptor;
import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.Libc;
import dev.faultline.maelstrom.linux.Pipe;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;

/** The pipe from which a program reads its messages, and those that do not fit into it yet. */
final class StandardInput {
  private final Descriptor readEnd;
  private final Descriptor writeEnd;
  private final Deque<ByteBuffer> backlog = new ArrayDeque<>();

  StandardInput(Libc libc, Pipe pipe) {
    this.readEnd = new Descriptor(libc, pipe.readEnd());
    this.writeEnd = new Descriptor(libc, pipe.writeEnd());
  }

  void add(String line) {
    backlog.add(ByteBuffer.wrap((line + '\n').getBytes(StandardCharsets.UTF_8)));
  }

  boolean hasUnread() {
    return readEnd.poll(Descriptor.POLLIN) != 0;
  }

  /** Fills the pipe, and returns whether it took anything. */
  boolean flush() {
    boolean wrote = false;
    for (ByteBuffer line = backlog.peek(); line != null; line = backlog.peek()) {
      wrote |= Errno.check(writeEnd.writeAvailable(line), "write") > 0;
      if (line.hasRemaining()) {
        break;
      }
      backlog.remove();
    }
    return wrote;
  }
}
