package dev.faultline.program.lockstep;

import dev.faultline.program.lockstep.DiskRequest.WalWrite;
import dev.faultline.simulation.external.HangTimer;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The driver's end of the socket to one process; lockstep.c has the other. */
final class ControlChannel implements Closeable {
  private static final int SEGMENT_NAME_LENGTH = 24;
  private static final Report.Kind[] KINDS = Report.Kind.values();

  private final SocketChannel socket;
  private final Selector selector = Selector.open();
  private final ByteBuffer grant =
      ByteBuffer.allocateDirect(5 * Long.BYTES).order(ByteOrder.nativeOrder());
  private final ByteBuffer input =
      ByteBuffer.allocate(1 << 14).order(ByteOrder.nativeOrder()).flip();

  ControlChannel(SocketChannel socket) throws IOException {
    this.socket = socket;
    socket.configureBlocking(false).register(selector, SelectionKey.OP_READ);
  }

  void send(Grant next) {
    grant.clear().putLong(next.monotonic()).putLong(next.wall());
    grant.putLong(next.signal()).putLong(next.exited()).putLong(next.error());
    try {
      socket.write(grant.flip());
    } catch (IOException killed) {
      // The next read finds the end of the stream.
    }
  }

  /** Returns the next report; empty if the process has exited. */
  Optional<Report> read(TurnWatchdog watchdog) throws IOException {
    return fill(2 * Long.BYTES, watchdog)
        ? Optional.of(new Report(KINDS[(int) input.getLong()], input.getLong()))
        : Optional.empty();
  }

  /** Reads what follows the report {@code WRITES_WAL}. */
  WalWrite readWalWrite(int process, int length, TurnWatchdog watchdog) throws IOException {
    long offset = ByteBuffer.wrap(bytes(Long.BYTES, watchdog)).order(input.order()).getLong();
    String segment = new String(bytes(SEGMENT_NAME_LENGTH, watchdog), StandardCharsets.US_ASCII);
    return new WalWrite(process, segment, offset, bytes(length, watchdog));
  }

  private byte[] bytes(int length, TurnWatchdog watchdog) throws IOException {
    byte[] bytes = new byte[length];
    for (int done = 0; done < length; ) {
      if (!fill(1, watchdog)) {
        throw new EOFException("a process of the server was killed from outside");
      }
      int count = Math.min(length - done, input.remaining());
      input.get(bytes, done, count);
      done += count;
    }
    return bytes;
  }

  private boolean fill(int needed, TurnWatchdog watchdog) throws IOException {
    while (input.remaining() < needed) {
      if (selector.select(ready -> {}, HangTimer.POLL_INTERVAL.toMillis()) == 0) {
        watchdog.poll();
      } else if (!receive()) {
        return false;
      }
    }
    return true;
  }

  private boolean receive() {
    try {
      return socket.read(input.compact()) >= 0;
    } catch (IOException diedBeforeItsGrant) {
      return false;
    } finally {
      input.flip();
    }
  }

  @Override
  public void close() throws IOException {
    selector.close();
    socket.close();
  }
}
