package dev.faultline.network;

import org.apiguardian.api.API;

/** A message with a size. On a link with limited bandwidth it queues and takes time to transmit. */
@API(status = API.Status.STABLE)
public interface Sized {
  /** Returns the size on the wire; a message of size 0 does not queue. */
  long bytes();

  /**
   * Returns the size of a message in bytes. For an envelope without a size, returns the size of the
   * outermost wrapped message that has one; 0 if none has.
   */
  static long of(Object message) {
    return switch (message) {
      case Sized sized -> sized.bytes();
      case Envelope envelope -> of(envelope.content());
      default -> 0;
    };
  }
}
