package dev.faultline.program.wire;

import dev.faultline.network.Handshake;
import dev.faultline.network.Sized;

/**
 * A part of a TCP connection. All connections of two nodes share the simulator's one TCP
 * connection, which orders and retransmits.
 */
public sealed interface TcpSegment extends Packet {

  /** Returns the id of the receiver's socket; the sender's is its bitwise complement. */
  int socket();

  @Override
  default boolean reportsRefusal() {
    return !(this instanceof Rst);
  }

  @Override
  default Rst refusal() {
    return new Rst(~socket());
  }

  @Override
  default String describe() {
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
    @Override
    public long bytes() {
      return payload.length();
    }

    @Override
    public String toString() {
      return "Data[socket="
          + socket
          + ", bytes="
          + bytes()
          + ", text="
          + Packet.preview(payload)
          + "]";
    }
  }

  /** The sender has read this many further bytes. With 0, it is a bare acknowledgement. */
  record WindowUpdate(int socket, int increment) implements TcpSegment {}

  record Fin(int socket) implements TcpSegment {}

  record Rst(int socket) implements TcpSegment {}
}
