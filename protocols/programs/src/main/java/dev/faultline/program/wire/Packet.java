package dev.faultline.program.wire;

import dev.faultline.trace.ByteStreamSegment;

/** A message between two programs. */
public sealed interface Packet extends ByteStreamSegment permits TcpSegment, UdpPacket {

  /** Returns whether a machine that has no socket for it answers with its {@link #refusal}. */
  boolean reportsRefusal();

  Packet refusal();

  /** Returns the printable start of a payload without its secrets, for traces. */
  static String preview(String payload) {
    String start = payload.substring(0, Math.min(60, payload.length()));
    return TrafficSecrets.maskBytes(start).replaceAll("[^ -~]", ".");
  }
}
