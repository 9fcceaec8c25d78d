package dev.faultline.cli.terminal;

/**
 * @deprecated Use {@link NumberFormats}.
 */
@Deprecated
public final class Figures extends NumberFormats {
  private Figures() {}
}
