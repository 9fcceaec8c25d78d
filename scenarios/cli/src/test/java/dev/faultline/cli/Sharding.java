package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs a command on one machine, in shards, and as a merge, all with the probe's class path. */
abstract class Sharding {
  @TempDir Path folder;
  Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  /** Runs a command with its results in a subfolder. */
  Answer run(Shell with, String out, List<String> command, String... more) {
    List<String> words = new ArrayList<>(command);
    words.addAll(List.of(more));
    words.addAll(List.of("--classpath", path("classpath"), "--out", path(out)));
    return with.run(words.toArray(String[]::new));
  }

  /** Runs a shard in a folder of its own, as if on a machine of its own. */
  Answer shard(List<String> command, int index, int count) {
    return run(shell, "machines/" + index, command, "--shard", index + "/" + count);
  }

  void allShards(List<String> command, int count) {
    for (int index = 1; index <= count; index++) {
      Answer shard = shard(command, index, count);
      assertThat(shard.code()).as(shard.err()).isZero();
      assertThat(shard.out()).doesNotContain("PASS");
    }
  }

  Answer merge(String... options) {
    return run(shell, "out", List.of("merge", path("machines")), options);
  }

  Path part(int index, int count) {
    return folder.resolve("machines/%d/parts/%d-of-%d/part.json".formatted(index, index, count));
  }

  String path(String name) {
    return folder.resolve(name).toString();
  }

  /** Returns the results in {@code out} by file name, and moves the folder out of the way. */
  Map<String, String> takeResults() throws IOException {
    Path out = folder.resolve("out");
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(out)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        boolean isText = file.toString().matches(".*\\.(yaml|txt|csv|json|md|svg)");
        files.put(out.relativize(file).toString(), isText ? Shell.read(file) : "");
      }
    }
    Files.move(out, Files.createTempDirectory(folder, "earlier").resolve("out"));
    return files;
  }

  static void assertBadInput(Answer answer, String... words) {
    assertThat(answer.err()).hasLineCount(1).contains(words);
    assertThat(answer.out()).isEmpty();
    assertThat(answer.code()).isEqualTo(64);
  }
}
