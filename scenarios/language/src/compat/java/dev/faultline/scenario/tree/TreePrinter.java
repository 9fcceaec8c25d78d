package dev.faultline.scenario.tree;

/**
 * @deprecated Use {@link YamlPrinter}.
 */
@Deprecated
public final class TreePrinter extends YamlPrinter {
  private TreePrinter() {}
}
