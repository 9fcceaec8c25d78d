package dev.faultline.protocols.link;

import dev.faultline.network.CorruptibleMessage;

/** The kinds of frame. */
public sealed interface LinkMessage extends CorruptibleMessage {
  Transmission transmission();

  /**
   * A frame in transit. Only its bytes reach the protocol; the rest is for the channel.
   *
   * @param hex the bytes, as they were sent
   * @param sentAt in virtual nanoseconds
   * @param corrupt whether bits flip before it is received
   */
  record Transmission(String hex, long sentAt, boolean corrupt) {
    Transmission corrupted() {
      return new Transmission(hex, sentAt, true);
    }
  }

  /** Carries one message of the application. */
  record Data(Transmission transmission) implements LinkMessage {
    @Override
    public Data corrupted() {
      return new Data(transmission.corrupted());
    }
  }

  /** Acknowledges one frame in selective repeat, and otherwise all frames up to its number. */
  record Ack(Transmission transmission) implements LinkMessage {
    @Override
    public Ack corrupted() {
      return new Ack(transmission.corrupted());
    }
  }

  /** Tells a sender the new epoch of a receiver that has restarted. */
  record Reset(Transmission transmission) implements LinkMessage {
    @Override
    public Reset corrupted() {
      return new Reset(transmission.corrupted());
    }
  }
}
