package dev.faultline.program.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderMirrorTest {
  @TempDir private Path source;
  @TempDir private Path target;
  @TempDir private Path outside;

  @Test
  void undoesEveryChangeAndCopiesNothingElse() throws IOException {
    Files.createDirectory(source.resolve("base"));
    for (String name : List.of("base/changed", "base/deleted", "untouched")) {
      Files.setLastModifiedTime(
          Files.writeString(source.resolve(name), "old"), FileTime.fromMillis(1000));
    }
    FolderMirror.update(source, target, file -> {});
    Files.writeString(target.resolve("base/changed"), "new");
    Files.delete(target.resolve("base/deleted"));
    Files.writeString(Files.createDirectory(target.resolve("base/added")).resolve("file"), "new");
    Files.createSymbolicLink(
        target.resolve("tablespace"), Files.writeString(outside.resolve("kept"), "").getParent());
    List<Path> copied = new ArrayList<>();

    FolderMirror.update(source, target, copied::add);

    assertThat(copied)
        .containsExactlyInAnyOrder(target.resolve("base/changed"), target.resolve("base/deleted"));
    assertThat(target.resolve("base/changed")).hasContent("old");
    assertThat(target.resolve("base/added")).doesNotExist();
    assertThat(target.resolve("tablespace")).doesNotExist();
    assertThat(outside.resolve("kept")).exists();
  }
}
