package dev.faultline.protocols.durable;

import org.apiguardian.api.API;

/** Thrown when the disk has lost a record that was synced. */
@API(status = API.Status.STABLE)
public final class LostWriteException extends Exception {
  private final long position;

  public LostWriteException(long position) {
    super("record " + position + " of the write-ahead log was durable and is damaged");
    this.position = position;
  }

  /** Returns the position of the lost record in the write-ahead log. */
  public long position() {
    return position;
  }
}
