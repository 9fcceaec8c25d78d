package dev.faultline.campaign;

/** Thrown when work cannot continue because code of the system under test never returned. */
public final class HangException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Hang hang;

  public HangException(Hang hang) {
    super(hang.describe());
    this.hang = hang;
  }

  public Hang hang() {
    return hang;
  }
}
