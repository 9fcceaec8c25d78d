package dev.faultline.trace;

/** A message that is a part of a byte stream, so its type says nothing about its meaning. */
public interface ByteStreamSegment {

  /** Describes the kind of segment, to follow "receives": {@code "a connection reset"}. */
  String inWords();

  /** Returns the bytes of the stream that it carries, with one character for each. */
  default String payload() {
    return "";
  }
}
