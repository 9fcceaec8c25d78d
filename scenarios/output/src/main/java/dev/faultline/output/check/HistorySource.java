package dev.faultline.output.check;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A history that the command line names.
 *
 * @param path the file, or the folder of a test that has none
 * @param name the name of the folder for its results
 * @param problem why there is no file to read
 */
public record HistorySource(Path path, String name, Optional<String> problem) {
  HistorySource named(String other) {
    return new HistorySource(path, other, problem);
  }
}
