package dev.faultline.program.wire;

import dev.faultline.network.ConnectionlessMessage;
import dev.faultline.network.Sized;

/** A datagram, or the ICMP error that answers one. */
public sealed interface UdpPacket extends Packet, ConnectionlessMessage {

  /** The limited broadcast address, and the group of all processes that have bound a UDP socket. */
  int BROADCAST = 0xffff_ffff;

  int sourcePort();

  int port();

  @Override
  default PortUnreachable refusal() {
    return new PortUnreachable(sourcePort(), port());
  }

  /**
   * A datagram, whose source address is that of the sending node.
   *
   * @param address the IPv4 address to which it was sent
   * @param reportsRefusal whether a closed port answers, which only a connected sender would notice
   * @param payload one character for each byte
   */
  record Datagram(int sourcePort, int address, int port, boolean reportsRefusal, String payload)
      implements UdpPacket, Sized {

    /** Returns the address and the port, as in {@code 239.0.0.1:7600}. */
    public String destination() {
      return (address >>> 24)
          + "."
          + (address >> 16 & 0xff)
          + "."
          + (address >> 8 & 0xff)
          + "."
          + (address & 0xff)
          + ":"
          + port;
    }

    @Override
    public long bytes() {
      return payload.length();
    }

    @Override
    public String describe() {
      return "a datagram for " + destination();
    }

    @Override
    public String toString() {
      return "Datagram[sourcePort="
          + sourcePort
          + ", to="
          + destination()
          + ", bytes="
          + bytes()
          + ", text="
          + Packet.preview(payload)
          + "]";
    }
  }

  /** No socket took a datagram that had these ports. */
  record PortUnreachable(int sourcePort, int port) implements UdpPacket {
    @Override
    public boolean reportsRefusal() {
      return false;
    }

    @Override
    public String describe() {
      return "the ICMP error that port " + port + " is unreachable";
    }
  }
}
