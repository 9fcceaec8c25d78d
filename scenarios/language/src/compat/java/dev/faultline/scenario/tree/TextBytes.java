package dev.faultline.scenario.tree;

/**
 * @deprecated Use {@link TextFileDecoder}.
 */
@Deprecated
public final class TextBytes extends TextFileDecoder {
  private TextBytes() {}
}
