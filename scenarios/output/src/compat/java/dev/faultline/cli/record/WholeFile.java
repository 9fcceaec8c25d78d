package dev.faultline.cli.record;

/**
 * @deprecated Use {@link AtomicFileWriter}.
 */
@Deprecated
public final class WholeFile extends AtomicFileWriter {
  private WholeFile() {}
}
