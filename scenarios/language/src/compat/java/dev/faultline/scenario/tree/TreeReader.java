package dev.faultline.scenario.tree;

import java.util.Optional;

/**
 * @deprecated Use {@link YamlReader}.
 */
@Deprecated
public final class TreeReader {
  private TreeReader() {}

  public static Optional<Tree> file(String file, String text) {
    return YamlReader.file(file, text);
  }

  public static Optional<Tree> option(String option, String text) {
    return YamlReader.option(option, text);
  }
}
