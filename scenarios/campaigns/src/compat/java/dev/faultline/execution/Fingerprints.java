package dev.faultline.execution;

/**
 * @deprecated Use {@link FingerprintFormat}.
 */
@Deprecated
public final class Fingerprints extends FingerprintFormat {
  private Fingerprints() {}
}
