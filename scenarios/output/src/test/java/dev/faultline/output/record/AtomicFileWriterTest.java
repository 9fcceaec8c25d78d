package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class AtomicFileWriterTest {
  @TempDir private Path folder;

  @Test
  void tryingOutLeavesNothingAndKeepsWhatIsThere() throws IOException {
    Path there = Files.writeString(folder.resolve("there.yaml"), "kept");

    AtomicFileWriter.tryOut(there);
    AtomicFileWriter.tryOut(folder.resolve("new/folders/new.yaml"));

    assertThat(folder).isDirectoryNotContaining(file -> !file.equals(there));
    assertThat(there).hasContent("kept");
  }

  @Test
  void aPlaceThatCannotBeWrittenIsKnownBeforehand() throws IOException {
    Path file = Files.writeString(folder.resolve("file"), "");

    assertThatThrownBy(() -> AtomicFileWriter.tryOut(folder))
        .isInstanceOf(FileSystemException.class);
    assertThatThrownBy(() -> AtomicFileWriter.tryOut(file.resolve("below.yaml")))
        .isInstanceOf(FileSystemException.class);
  }

  @Test
  void whatALinkPointsToIsWrittenAndTheLinkStays() throws IOException {
    Path there = Files.writeString(folder.resolve("there.yaml"), "old");
    Path link = Files.createSymbolicLink(folder.resolve("latest.yaml"), there.getFileName());
    Path dangling = Files.createSymbolicLink(folder.resolve("next.yaml"), Path.of("soon.yaml"));

    AtomicFileWriter.write(link, "new");
    AtomicFileWriter.write(dangling, "first");

    assertThat(link).isSymbolicLink();
    assertThat(there).hasContent("new");
    assertThat(dangling).isSymbolicLink();
    assertThat(folder.resolve("soon.yaml")).hasContent("first");
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void aPipeIsWrittenInto() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    FutureTask<String> reader = new FutureTask<>(() -> Files.readString(pipe));
    Thread.ofVirtual().start(reader);

    AtomicFileWriter.write(pipe, "flows");

    assertThat(Files.isRegularFile(pipe)).isFalse();
    assertThat(reader.get()).isEqualTo("flows");
  }
}
