package dev.faultline.explore.model;

/**
 * A scenario or its protocol is outside what the exhaustive search supports. The message is one
 * line.
 */
public final class NotExplorableException extends IllegalArgumentException {
  public NotExplorableException(String reason) {
    super(reason);
  }
}
