package dev.faultline.standin.support;

/**
 * A stand-in is configured wrongly. This is an {@link Error} because a scenario with {@code
 * restartAfter} would restart the process after an exception, and hide the message.
 */
public final class ConfigurationError extends Error {

  public ConfigurationError(String message) {
    super(message);
  }
}
