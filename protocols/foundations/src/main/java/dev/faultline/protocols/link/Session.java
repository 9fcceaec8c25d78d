package dev.faultline.protocols.link;

/** The time between restarts of either end of a link. Each session numbers its frames from 0. */
public record Session(int senderEpoch, int receiverEpoch) {
  @Override
  public String toString() {
    return senderEpoch + "." + receiverEpoch;
  }
}
