package dev.faultline.outside;

import java.security.SecureRandom;
import java.security.SecureRandomSpi;

/** Replaces {@link SecureRandom} in instrumented code, and reports each use as nondeterminism. */
public class InstrumentedSecureRandom extends SecureRandom {
  private static final long serialVersionUID = 1;

  private final String algorithm;

  public InstrumentedSecureRandom() {
    this(new SecureRandom());
  }

  public InstrumentedSecureRandom(byte[] seed) {
    this(new SecureRandom(seed));
  }

  InstrumentedSecureRandom(SecureRandom real) {
    super(new Source(real), real.getProvider());
    this.algorithm = real.getAlgorithm();
  }

  @Override
  public String getAlgorithm() {
    return algorithm;
  }

  private static final class Source extends SecureRandomSpi {
    private static final long serialVersionUID = 1;

    private final SecureRandom real;

    Source(SecureRandom real) {
      this.real = real;
    }

    @Override
    protected void engineSetSeed(byte[] seed) {
      real.setSeed(seed);
    }

    @Override
    protected void engineNextBytes(byte[] bytes) {
      NondeterminismDetector.reportCall(
          NondeterminismSource.RANDOMNESS, "SecureRandom.nextBytes()");
      real.nextBytes(bytes);
    }

    @Override
    protected byte[] engineGenerateSeed(int count) {
      NondeterminismDetector.reportCall(
          NondeterminismSource.RANDOMNESS, "SecureRandom.generateSeed()");
      return real.generateSeed(count);
    }
  }
}
