package dev.faultline.network;

import org.apiguardian.api.API;

/**
 * A message that only carries one of a protocol inside its own. Traces name what is inside, and
 * faults that aim at a type of message find it there.
 */
@API(status = API.Status.STABLE)
public interface Envelope {
  /** The message of the inner protocol. */
  Object content();

  /**
   * What kind of message that is, for traces and for faults: a class or an interface with a name
   * that says so. Libraries call theirs what they like.
   */
  default Class<?> contentType() {
    return content().getClass();
  }

  /** What is inside a message, or the message itself when it carries none. */
  static Object open(Object message) {
    Object content = message;
    while (content instanceof Envelope envelope) {
      content = envelope.content();
    }
    return content;
  }

  /** The kind of what is inside a message, or of the message itself when it carries none. */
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
