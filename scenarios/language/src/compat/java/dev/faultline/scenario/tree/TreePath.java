package dev.faultline.scenario.tree;

/**
 * @deprecated Use {@link YamlPath}.
 */
@Deprecated
public final class TreePath extends YamlPath {
  private TreePath() {}
}
