package dev.faultline.trace;

/** A segment or datagram with a program's bytes, so its type says nothing about its meaning. */
public interface ByteStreamSegment {

  /** Describes the kind of packet, to follow "receives": {@code "a connection reset"}. */
  String describe();

  /** Returns the bytes that it carries, with one character for each. */
  default String payload() {
    return "";
  }
}
