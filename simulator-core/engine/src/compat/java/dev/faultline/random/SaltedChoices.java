package dev.faultline.random;

/**
 * @deprecated Use {@link ForkedRandomSource}.
 */
@Deprecated
public final class SaltedChoices extends ForkedRandomSource {
  public SaltedChoices(Choices before, long fromNanos, long salt) {
    super(before, fromNanos, salt);
  }
}
