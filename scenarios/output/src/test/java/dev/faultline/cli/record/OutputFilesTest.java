package dev.faultline.cli.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputFilesTest {
  private static final String EARLIER_REPORT =
      """
      <?xml version="1.0" encoding="UTF-8"?>
      <testsuites>
        <testsuite name="calm" tests="1" failures="0" errors="0" skipped="0" time="0.100">
        </testsuite>
      </testsuites>
      """;

  private static final String EARLIER_RECORDING =
      "recorded: { version: 1.0.0+b8376b9, fingerprint: 01 }\nsemantics: 7\nseed: 1\n";

  @TempDir private Path root;

  private final List<String> notes = new ArrayList<>();
  private final OutputFiles files = new OutputFiles(notes::add);

  @Test
  void aFolderOfAnEarlierReleaseIsReplacedWithoutAWord() throws IOException {
    writeAsEarlierRelease();

    run("recorded: { version: 1.1.0, fingerprint: 02 }\nsemantics: 8\nseed: 1\n");

    assertThat(run().toFile().list())
        .containsExactlyInAnyOrder("scenario.yaml", FolderChecksums.FILE);
    assertThat(notes).isEmpty();
  }

  @Test
  void editsInACopiedFolderOfAnEarlierReleaseAreKept() throws IOException {
    writeAsEarlierRelease();
    write("seed-1/scenario.yaml", EARLIER_RECORDING + "# mine\n", 0);
    write("seed-1/result.json", "{}", 3);
    String table = "# it\n\n1 seed · faultline 1.0.0\n\n    /opt/bin/faultline sweep it\n\n| a |\n";
    String fresh = table.replace("1.0.0", "1.1.0").replace("/opt/bin", ".");
    Path edited = write("edited/sweep.md", table.replace("| a", "Use five.\n| a"), 0);
    Path unedited = write("unedited/sweep.md", table, 0);

    run(EARLIER_RECORDING);
    files.update(edited, fresh);
    files.update(unedited, fresh);

    assertThat(run().resolve("scenario.kept.yaml")).content().contains("# mine");
    assertThat(edited.resolveSibling("sweep.kept.md")).content().contains("Use five.");
    assertThat(unedited).hasContent(fresh);
    assertThat(run().resolve("result.json")).doesNotExist();
    assertThat(notes).hasSize(2);
  }

  @Test
  void anotherSemanticsIsAnEditOnlyInAFileWithAChecksum() throws IOException {
    Path file = write("it.yaml", "# Run it: /opt/faultline replay it\nname: it\n", 0);
    String text = "# Run it: ./faultline replay it\nname: it\nsemantics: 8\n";
    files.write(file, text, ChecksumComment.SCENARIO);
    assertThat(notes).isEmpty();

    Files.writeString(file, Files.readString(file).replace("semantics: 8", "semantics: 7"));
    files.write(file, text, ChecksumComment.SCENARIO);
    run(text);
    write("seed-1/scenario.yaml", text.replace("8", "7"), 0);
    run(text);

    assertThat(root.resolve("it.kept.yaml")).content().contains("semantics: 7");
    assertThat(run().resolve("scenario.kept.yaml")).content().contains("semantics: 7");
  }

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
      backups.add(write(name + "/scenario.yaml", "edited", 0));
    }
    backups.add(write(".backup-20270101.lock", "", 0));

    run("new");

    assertThat(backups).allMatch(Files::exists);
  }

  @Test
  void editsInAFolderOfAnEarlierReleaseAreKept() throws IOException {
    writeAsEarlierRelease();
    write("seed-1/scenario.yaml", "edited", 20);
    write("seed-1/history.jsonl", "{\"id\":0}\nmy remark\n", 30);
    write("seed-1/latency.png", "my own picture", 0);

    run("new");

    assertThat(run().resolve("scenario.yaml")).hasContent("new");
    assertThat(run().resolve("scenario.kept.yaml")).hasContent("edited");
    assertThat(run().resolve("history.jsonl")).content().contains("my remark");
    assertThat(run().resolve("latency.png")).hasContent("my own picture");
    assertThat(run().resolve("result.json")).doesNotExist();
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
    write(".seed-1-123456789012345678/anything", "half", 0);
    write(".seed-1-123456789012345678.lock", "", 0);
    write(".seed-1-123456789012345678-old/notes.txt", "mine", 0);
    write(".backup-20240101/notes.txt", "mine", 0);

    run("new");

    assertThat(root.toFile().list()).containsExactlyInAnyOrder("seed-1", ".backup-20240101");
    assertThat(run().resolve("notes.txt")).hasContent("mine");
    assertThat(root.resolve(".backup-20240101/notes.txt")).hasContent("mine");
  }

  @Test
  void aReportOfAnEarlierReleaseIsReplacedButNotThatOfAnotherTool() throws IOException {
    Path ours = write("ours.xml", EARLIER_REPORT, 0);
    Path other = write("other.xml", EARLIER_REPORT.replace("tests=", "hostname=\"a\" tests="), 0);

    files.clear(ours, ChecksumComment.JUNIT_XML);

    assertThat(ours).doesNotExist();
    assertThatThrownBy(() -> files.clear(other, ChecksumComment.JUNIT_XML))
        .isInstanceOf(ScenarioException.class);
    assertThat(other).isNotEmptyFile();
  }

  @Test
  void aMinimalScenarioOfAnEarlierReleaseIsKeptBesideTheNewOne() throws IOException {
    String earlier = "# a is broken: b\n# Run it: faultline replay it\nname: it\nfound: {}\n";
    Path file = write("it.yaml", earlier, 0);

    files.requireReplaceable(file, ChecksumComment.SCENARIO);
    files.write(file, "name: new\n", ChecksumComment.SCENARIO);

    assertThat(file).content().startsWith("name: new");
    assertThat(root.resolve("it.kept.yaml")).hasContent(earlier);
  }

  @Test
  void partialLogsAreRemovedWithoutTheUsersFiles() throws IOException {
    Path log = write("it/seed-1-partial-logs/n1.log", "   0.100000 n1 | started\n", 0);
    Path edited = write("it/seed-1-partial-logs/n2.log", "   0.100000 n2 | up\nwhy?\n", 0);
    Path own = write("it/seed-1-partial-logs/notes.txt", "mine", 0);

    new PartialLogWriter(new RunFolder(root, "it", 1, files), e -> {}).delete();

    assertThat(log).doesNotExist();
    assertThat(edited.resolveSibling("n2.kept.log")).content().contains("why?");
    assertThat(own).exists();
  }

  private void writeAsEarlierRelease() throws IOException {
    write("seed-1/result.json", "{}", 0);
    write("seed-1/scenario.yaml", EARLIER_RECORDING, 0);
    write("seed-1/logs/n1.log", "   0.100000 n1 | started\n", 1);
    write("seed-1/checkpoints.txt", "stops-at-violation\n10 6 0b75163ca2701d58\n", 1);
    write("seed-1/history.jsonl", "{\"id\":0}\n", 2);
  }

  private Path write(String name, String text, int second) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.resolveSibling(""));
    Files.writeString(file, text);
    return Files.setLastModifiedTime(file, FileTime.fromMillis(1000L * second));
  }

  private Path run() {
    return root.resolve("seed-1");
  }

  private void run(String scenario) throws IOException {
    files.writeFolder(run(), fresh -> Files.writeString(fresh.resolve("scenario.yaml"), scenario));
  }
}
