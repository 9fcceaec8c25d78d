package dev.faultline.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Sends the files of a test's failures to a temporary folder. Its class must be isolated. */
final class FailureFolder implements BeforeEachCallback, AfterEachCallback {
  private Path path;

  Path path() {
    return path;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    path = Files.createTempDirectory(Files.createDirectories(Path.of("target")), "failures");
    System.setProperty("faultline.out", path.toString());
  }

  @Override
  public void afterEach(ExtensionContext context) {
    System.clearProperty("faultline.out");
    System.clearProperty("faultline.seed");
  }
}
