package dev.faultline.cli.fuzz;

import java.nio.file.Path;

/**
 * @deprecated Use {@link RegressionCorpus}.
 */
@Deprecated
public final class Graveyard extends RegressionCorpus {
  public Graveyard(Path folder) {
    super(folder);
  }
}
