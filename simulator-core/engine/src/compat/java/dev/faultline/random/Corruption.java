package dev.faultline.random;

/**
 * @deprecated Use {@link RecordCorruptor}.
 */
@Deprecated
public final class Corruption extends RecordCorruptor {
  private Corruption() {}
}
