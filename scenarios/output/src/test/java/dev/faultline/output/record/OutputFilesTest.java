package dev.faultline.output.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFilesTest {

  @TempDir private Path root;

  private final List<String> notes = new ArrayList<>();
  private final OutputFiles files = new OutputFiles(notes::add);

  @Test
  void onlyAnUneditedResultIsAmended() throws IOException {
    Path file = run().resolve("scenario.yaml");
    run("result");
    files.amend(file, "amended");
    assertThat(file).hasContent("amended");

    Files.writeString(file, "edited");
    files.amend(file, "amended again");

    assertThat(file).hasContent("edited");
  }

  @Test
  void aHiddenBackupIsNoLeftover() throws IOException {
    List<Path> backups = new ArrayList<>();
    for (String name :
        List.of(".backup-20270101", ".seed-1-20270101-old", ".seed-1-123456789012345678")) {
      backups.add(write(name + "/scenario.yaml", "edited"));
    }
    backups.add(write(".backup-20270101.lock", ""));

    run("new");

    assertThat(backups).allMatch(Files::exists);
  }

  @Test
  void resultsWithoutChecksumsAreTheUsers() throws IOException {
    write("seed-1/scenario.yaml", "old");
    write("seed-1/result.json", "{}");
    Path report = write("fuzz.xml", "<testsuites/>");

    run("new");

    assertThat(run().resolve("scenario.yaml")).hasContent("new");
    assertThat(run().resolve("scenario.kept.yaml")).hasContent("old");
    assertThat(run().resolve("result.json")).hasContent("{}");
    assertThatThrownBy(() -> files.clear(report, ChecksumComment.JUNIT_XML))
        .isInstanceOf(ScenarioException.class);
    assertThat(report).isNotEmptyFile();
  }

  @Test
  void eachEditIsKeptUnderItsOwnName() throws IOException {
    for (String edit : List.of("first", "second")) {
      run("result");
      Files.writeString(run().resolve("scenario.yaml"), edit);
    }
    run("result");
    run("last");

    assertThat(run().resolve("scenario.kept.yaml")).hasContent("first");
    assertThat(run().resolve("scenario.kept-2.yaml")).hasContent("second");
    assertThat(notes).hasSize(2);
  }

  @Test
  void aCopyOfAResultInsideItIsTheUsers() throws IOException {
    run("old");
    files.writeFolder(
        run().resolve("before"), fresh -> Files.writeString(fresh.resolve("result.json"), "{}"));

    run("new");

    assertThat(run().resolve("before/result.json")).hasContent("{}");
  }

  @Test
  void whatAKilledCommandLeftIsRemovedAndTheUsersFilesReturn() throws IOException {
    write(".seed-1-123456789012345678/anything", "half");
    write(".seed-1-123456789012345678.lock", "");
    write(".seed-1-123456789012345678-old/notes.txt", "mine");
    write(".backup-20240101/notes.txt", "mine");

    run("new");

    assertThat(root.toFile().list()).containsExactlyInAnyOrder("seed-1", ".backup-20240101");
    assertThat(run().resolve("notes.txt")).hasContent("mine");
    assertThat(root.resolve(".backup-20240101/notes.txt")).hasContent("mine");
  }

  @Test
  void partialLogsAreRemovedWithoutTheUsersFiles() throws IOException {
    Path log = write("it/seed-1-partial-logs/n1.log", "   0.100000 n1 | started\n");
    Path edited = write("it/seed-1-partial-logs/n2.log", "   0.100000 n2 | up\nwhy?\n");
    Path own = write("it/seed-1-partial-logs/notes.txt", "mine");

    new PartialLogWriter(new RunFolder(root, "it", 1, files), e -> {}).delete();

    assertThat(log).doesNotExist();
    assertThat(edited.resolveSibling("n2.kept.log")).content().contains("why?");
    assertThat(own).exists();
  }

  private Path write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    return Files.writeString(file, text);
  }

  private Path run() {
    return root.resolve("seed-1");
  }

  private void run(String scenario) throws IOException {
    files.writeFolder(run(), fresh -> Files.writeString(fresh.resolve("scenario.yaml"), scenario));
  }
}
