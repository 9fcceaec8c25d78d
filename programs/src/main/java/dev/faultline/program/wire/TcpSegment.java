package dev.faultline.program.wire;

import dev.faultline.network.Handshake;
import dev.faultline.network.Sized;
import dev.faultline.trace.ByteStreamSegment;

/**
 * A message between two programs. All connections of two nodes share the simulator's one TCP
 * connection, which orders and retransmits.
 */
public sealed interface TcpSegment extends ByteStreamSegment {

  /** Returns the id of the receiver's socket; the sender's is its bitwise complement. */
  int socket();

  @Override
  default String inWords() {
    return switch (this) {
      case Syn syn -> "a connection request for port " + syn.port();
      case SynAck accepted -> "the acceptance of a connection";
      case Data data -> data.payload().isEmpty() ? "a probe" : "data";
      case WindowUpdate update -> "an acknowledgement";
      case Fin fin -> "the end of a stream";
      case Rst reset -> "a connection reset";
    };
  }

  /** Opens a connection; the window is the size of the sender's receive buffer. */
  record Syn(int socket, int sourcePort, int port, int window) implements TcpSegment, Handshake {}

  record SynAck(int socket, int window) implements TcpSegment {}

  /** A part of the stream, with one character for each byte. An empty one is a probe. */
  record Data(int socket, String payload) implements TcpSegment, Sized {
    private static final int SHOWN = 60;

    @Override
    public long bytes() {
      return payload.length();
    }

    @Override
    public String toString() {
      String shown =
          payload.substring(0, Math.min(SHOWN, payload.length())).replaceAll("[^ -~]", ".");
      return "Data[socket=" + socket + ", bytes=" + bytes() + ", text=" + shown + "]";
    }
  }

  /** The sender has read this many further bytes. With 0, it is a bare acknowledgement. */
  record WindowUpdate(int socket, int increment) implements TcpSegment {}

  record Fin(int socket) implements TcpSegment {}

  record Rst(int socket) implements TcpSegment {}
}
