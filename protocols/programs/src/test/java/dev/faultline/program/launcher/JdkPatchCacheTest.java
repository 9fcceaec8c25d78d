package dev.faultline.program.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JdkPatchCacheTest {

  @TempDir Path folder;

  private Path old(String name) throws IOException {
    Path entry = Files.createDirectory(folder.resolve(name));
    Files.createFile(entry.resolve("java.base.jar"));
    return Files.setLastModifiedTime(entry, FileTime.fromMillis(0));
  }

  @Test
  void onlyOldAndUnusedPatchesAreDeleted() throws IOException {
    old("jdk-25-a");
    old("classes");
    Files.createDirectory(folder.resolve("jdk-25-b"));

    new JdkPatchCache(folder).use(old("jdk-25-c"));

    assertThat(folder.toFile().list()).containsOnly("classes", "jdk-25-b", "jdk-25-c");
  }

  @Test
  void theFolderIsBelowHomeUnlessAnotherIsSet() {
    String home = folder.toString();

    assertThat(JdkPatchCache.of(Map.of("HOME", home)).folder())
        .isEqualTo(folder.resolve(".cache/faultline"));
    assertThat(JdkPatchCache.of(Map.of("HOME", "/other", "XDG_CACHE_HOME", home)).folder())
        .isEqualTo(folder.resolve("faultline"));
  }

  @Test
  void aFolderThatCannotBeCreatedIsAProblem() throws IOException {
    assertThat(new JdkPatchCache(folder.resolve("a/b")).problem()).isEmpty();
    assertThat(
            new JdkPatchCache(Files.createFile(folder.resolve("a")).resolve("b"))
                .problem()
                .orElseThrow())
        .contains("XDG_CACHE_HOME");
  }
}
