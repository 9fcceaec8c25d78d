package dev.faultline.network;

import org.apiguardian.api.API;

/**
 * A message with a size. On a link with a bandwidth it takes time, and waits for those before it.
 */
@API(status = API.Status.STABLE)
public interface Sized {
  /** Its size on the wire; one of no bytes does not wait. */
  long bytes();

  /** The size of a message, or else of the outermost one inside it that has one; 0 for none. */
  static long of(Object message) {
    return switch (message) {
      case Sized sized -> sized.bytes();
      case Envelope envelope -> of(envelope.content());
      default -> 0;
    };
  }
}
