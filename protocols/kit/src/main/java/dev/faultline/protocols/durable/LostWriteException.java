package dev.faultline.protocols.durable;

import org.apiguardian.api.API;

/** The disk lost a record that a sync had covered. */
@API(status = API.Status.STABLE)
public final class LostWriteException extends Exception {
  private final long position;

  public LostWriteException(long position) {
    super("record " + position + " of the write-ahead log was durable and is damaged");
    this.position = position;
  }

  /** Of the record in the write-ahead log. */
  public long position() {
    return position;
  }
}
