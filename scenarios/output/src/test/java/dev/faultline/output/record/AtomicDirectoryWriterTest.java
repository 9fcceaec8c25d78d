package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AtomicDirectoryWriterTest {
  @TempDir private Path parent;

  private final OutputFiles files = new OutputFiles(note -> {});

  @Test
  void whatWasThereComesBackWhenItCannotBeReplaced() throws IOException {
    Path folder = parent.resolve("result");
    files.writeFolder(folder, fresh -> Files.writeString(fresh.resolve("file"), "old"));

    assertThatThrownBy(() ->
            AtomicDirectoryWriter.replace(parent.resolve(".gone"), folder, (former, place) -> {}))
        .isInstanceOf(IOException.class);

    assertThat(folder.resolve("file")).hasContent("old");
    assertThat(parent.toFile().list()).containsExactly("result");
  }

  @Test
  void whatALinkPointsToIsReplacedAndTheLinkStays() throws IOException {
    Path folder = Files.createDirectories(parent.resolve("elsewhere/result"));
    Path link = Files.createSymbolicLink(parent.resolve("link"), folder);

    files.writeFolder(link, fresh -> Files.writeString(fresh.resolve("file"), "new"));

    assertThat(link).isSymbolicLink();
    assertThat(folder.resolve("file")).hasContent("new");
  }

  @Test
  void aFileInTheWayStays() throws IOException {
    Path file = Files.writeString(parent.resolve("result"), "mine");

    assertThatThrownBy(() -> AtomicDirectoryWriter.write(file, fresh -> {}, (former, place) -> {}))
        .isInstanceOf(FileAlreadyExistsException.class);

    assertThat(file).hasContent("mine");
  }

  @Test
  void writersOfOneFolderOrFileAllSucceedAndLeaveTheResultOfOne() throws Exception {
    Path folder = parent.resolve("result");
    List<Callable<Path>> writers = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      String name = "writer " + i;
      writers.add(() -> {
        files.writeFolder(
            folder,
            fresh -> {
              Files.writeString(fresh.resolve("one"), name);
              Files.writeString(fresh.resolve("other"), name);
            });
        AtomicFileWriter.write(parent.resolve("file"), name);
        return folder;
      });
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
      for (Future<Path> written : threads.invokeAll(writers)) {
        assertThat(written.get()).isDirectory();
      }
    }

    assertThat(folder).isDirectoryNotContaining("glob:**.kept*");
    assertThat(folder.resolve("one")).hasSameTextualContentAs(folder.resolve("other"));
    assertThat(parent.toFile().list()).containsExactlyInAnyOrder("result", "file");
  }
}
