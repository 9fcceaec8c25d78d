package dev.faultline.campaign.fuzz;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The files in the folder of a failure that a later campaign reads. */
public final class FailureFiles {
  public static final String FOUND = "found.yaml";
  public static final String SCENARIO = "scenario.yaml";
  public static final String TEXT = "failure.txt";

  private FailureFiles() {}

  /** Returns the scenario before shrinking; empty unless a campaign wrote the file's folder. */
  static Optional<Path> asFound(Path file) {
    return Stream.of(FOUND, SCENARIO)
        .map(file::resolveSibling)
        .filter(found -> Files.exists(found) && Files.exists(file.resolveSibling(TEXT)))
        .findFirst();
  }
}
