package dev.faultline.network;

import org.apiguardian.api.API;

/**
 * A message that wraps a message of an embedded protocol. Traces show the type of the content, and
 * faults that target a message type match against it.
 */
@API(status = API.Status.STABLE)
public interface Envelope {
  /** Returns the message of the inner protocol. */
  Object content();

  /**
   * Returns the type by which traces and faults name the content. Override it with a descriptive
   * class or interface if a library's own class names are unhelpful.
   */
  default Class<?> contentType() {
    return content().getClass();
  }

  /** Returns the innermost content of a message, or the message itself if it is not an envelope. */
  static Object open(Object message) {
    Object content = message;
    while (content instanceof Envelope envelope) {
      content = envelope.content();
    }
    return content;
  }

  /** Returns the type of the innermost content, or of the message itself if it is no envelope. */
  static Class<?> typeOf(Object message) {
    if (!(message instanceof Envelope outermost)) {
      return message.getClass();
    }
    // This runs for every message, and only the innermost envelope decides.
    Envelope innermost = outermost;
    while (innermost.content() instanceof Envelope inner) {
      innermost = inner;
    }
    return innermost.contentType();
  }
}
