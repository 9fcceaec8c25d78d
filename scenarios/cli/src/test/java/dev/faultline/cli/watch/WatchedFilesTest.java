package dev.faultline.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WatchedFilesTest {
  @TempDir private Path folder;
  private WatchedFiles files;

  @BeforeEach
  void create() {
    files = new WatchedFiles(List.of(folder.resolve("out")));
  }

  private Path write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, text);
  }

  @Test
  void aFileThatIsWrittenAgainChangesOnlyWithItsContent() throws IOException {
    Path file = write("a.yaml", "one");
    files.add(file);
    Files.move(write("next", "one"), file, StandardCopyOption.ATOMIC_MOVE);
    assertThat(files.poll()).isEmpty();

    FileTime time = Files.getLastModifiedTime(file);
    Files.move(
        Files.setLastModifiedTime(write("next", "two"), time),
        file,
        StandardCopyOption.ATOMIC_MOVE);
    assertThat(files.poll()).containsExactly(file);
    assertThat(files.poll()).isEmpty();
  }

  @Test
  void aFileChangesOnlyOnceItHasBeenEmptyForLongerThanASaveTakes() throws IOException {
    Path file = write("a.yaml", "one");
    files.add(file);
    Files.setLastModifiedTime(
        write("a.yaml", ""), FileTime.from(Instant.now().plus(Duration.ofDays(1))));
    assertThat(files.poll()).isEmpty();
    write("a.yaml", "one");
    assertThat(files.poll()).isEmpty();

    Files.setLastModifiedTime(write("a.yaml", ""), FileTime.from(Instant.EPOCH));
    assertThat(files.poll()).containsExactly(file);
  }

  @Test
  void aFileThatWasReadDuringASaveChangesWhenItsContentIsBack() throws IOException {
    Path file = write("a.csv", "one");
    files.add(file);
    Files.setLastModifiedTime(
        write("a.csv", ""), FileTime.from(Instant.now().plus(Duration.ofDays(1))));
    files.startRun();
    files.add(file);
    write("a.csv", "one");

    assertThat(files.poll()).containsExactly(file);
  }

  @Test
  void anUnchangedSaveDuringARunChangesItsFileOnceIfTheRunIsDistrusted() throws IOException {
    Path saved = Files.setLastModifiedTime(write("a.yaml", "one"), FileTime.from(Instant.EPOCH));
    files.add(saved);
    files.add(write("b.csv", "two"));
    write("a.yaml", "");
    write("a.yaml", "one");
    assertThat(files.poll()).isEmpty();

    files.distrustSavedFiles();
    assertThat(files.poll()).containsExactly(saved);

    files.startRun();
    files.add(saved);
    files.distrustSavedFiles();
    assertThat(files.poll()).isEmpty();
  }

  @Test
  void aNewFileChangesEvenIfItKeepsItsSizeAndTime() throws IOException {
    FileTime time = FileTime.from(Instant.now().plus(Duration.ofDays(1)));
    Path file = Files.setLastModifiedTime(write("a.yaml", "one"), time);
    files.add(file);
    Files.setLastModifiedTime(write("a.yaml", "two"), time);

    assertThat(files.poll()).containsExactly(file);
  }

  @Test
  void resultsAreIgnoredEvenIfALinkLeadsToTheirFolder() throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve(".link"), folder);
    files.add(link);
    write("out/result.json", "");
    write("A.class", "");

    assertThat(files.poll()).containsExactly(link.resolve("A.class"));
  }

  @Test
  void theParentOfALinkIsThatOfItsTarget() throws IOException {
    Path target = write("project/scenarios/a.yaml", "").getParent();
    Path link = Files.createSymbolicLink(folder.resolve("link"), target);
    files.add(link.resolve("../rtt.csv"));
    Path data = write("project/rtt.csv", "1");

    assertThat(files.poll()).containsExactly(data.toRealPath());
  }

  @Test
  void anInputOfAnEarlierRunStartsNoRunButItsChangeIsKnown() throws IOException {
    Path file = write("a.jar", "one");
    files.add(file);
    assertThat(files.startRun()).isEmpty();
    write("a.jar", "another");

    assertThat(files.poll()).isEmpty();
    assertThat(files.count()).isZero();
    assertThat(files.startRun()).containsExactly(file);
  }

  @Test
  void aSecondReadKeepsTheStateFromBeforeTheFirst() throws IOException {
    Path file = write("a.yaml", "one");
    files.add(file);
    write("a.yaml", "another");
    files.add(file);

    assertThat(files.poll()).containsExactly(file);
  }

  @Test
  void aFolderChangesWithEveryFileButResultsAndThoseOfEditors() throws IOException {
    Path old = write("p/Old.class", "");
    files.addClassPath(folder.toString());
    for (String name : List.of("out/a/result.json", ".git/index", "p/.A.java.swp", "p/A.java~")) {
      write(name, "");
    }
    assertThat(files.poll()).isEmpty();

    Files.delete(old);
    List<Path> changed = List.of(write("out/B.class", ""), old, write("p/q/app.properties", ""));
    assertThat(files.poll()).isEqualTo(changed);
  }

  @Test
  void aWildcardCoversTheJarsOfItsFolderAndTheirLibraries() throws IOException {
    Path library = write("other/library.jar", "");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, "../other/library.jar");
    new JarOutputStream(Files.newOutputStream(write("lib/a.jar", "")), manifest).close();
    files.addClassPath(folder + "/lib/*" + File.pathSeparator + folder + "/missing");
    write("lib/notes.txt", "");
    write("lib/deeper/c.jar", "");
    assertThat(files.poll()).isEmpty();

    Files.writeString(library, "new");
    List<Path> changed = List.of(write("lib/b.jar", ""), write("missing/A.class", ""), library);
    assertThat(files.poll()).isEqualTo(changed);
  }
}
