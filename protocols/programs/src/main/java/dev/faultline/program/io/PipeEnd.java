package dev.faultline.program.io;

import dev.faultline.program.kernel.ByteQueue;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.SimulatedKernel;
import java.io.IOException;
import java.nio.ByteBuffer;

/** One end of a pipe. An end that is its own peer serves as an eventfd. */
final class PipeEnd extends FileDescriptorTarget {

  private static final int CAPACITY = 65_536;

  /** A write of up to this many bytes is never split. */
  private static final int PIPE_BUF = 4096;

  private final ByteQueue received = new ByteQueue();
  private PipeEnd peer = this;

  PipeEnd(SimulatedKernel kernel) {
    super(kernel);
  }

  void connect(PipeEnd other) {
    peer = other;
    other.peer = this;
  }

  @Override
  public int read(ByteBuffer target) {
    if (received.isEmpty()) {
      return isClosed() || peer.isClosed() ? EOF : WOULD_BLOCK;
    }
    int count = received.read(target, CAPACITY);
    peer.changed();
    return count;
  }

  @Override
  public int write(ByteBuffer source) throws IOException {
    if (isClosed() || peer.isClosed()) {
      throw new IOException("Broken pipe");
    }
    if (peer.received.size() + Math.min(source.remaining(), PIPE_BUF) > CAPACITY) {
      return WOULD_BLOCK;
    }
    int count = peer.received.write(source, CAPACITY - peer.received.size());
    peer.changed();
    return count == 0 ? WOULD_BLOCK : count;
  }

  @Override
  protected int readyEvents() {
    return (received.isEmpty() ? 0 : POLLIN)
        | (peer.received.size() + PIPE_BUF <= CAPACITY ? POLLOUT : 0)
        | (peer.isClosed() ? POLLHUP : 0);
  }

  @Override
  protected void release() {
    peer.changed();
  }
}
