package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No command destroys a user's file. In its commands, {@code @} stands for the test's folder. */
@Tag("system")
class UsersFilesTest {
  private static final String RUN = "run @/calm.yaml --out @/out";
  private static final String FUZZ =
      "fuzz @/bug.yaml --seeds 1..1 --no-canary --shrink-runs 3 --likelihood-runs 200 --jobs 1";
  private static final String CHECK = "check @/history.edn --model register";
  private static final String SHRINK = "shrink @/bug.yaml --shrink-runs 3";

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void writeInputs() {
    shell = Shell.in(folder);
    shell.write(
        "calm.yaml",
        """
        name: calm
        duration: 1s
        system: { protocol: raft, nodes: 1 }
        workload: { service: kv, clients: 1, rate: 10/s }
        """);
    shell.write(
        "bug.yaml",
        """
        name: bug
        duration: 1s
        system: { protocol: probe, nodes: 1, config: { behaviour: throwing } }
        workload: { service: register, clients: 1, rate: 20/s }
        fuzz: { keep: [system, network], faults: [] }
        """);
    shell.write(
        "vote.yaml",
        """
        system: { protocol: raft, nodes: 2, flaw: R04 }
        checks: [raft/one-vote-per-term]
        explore: { timeouts: 2, crashes: 1, slowDisks: [] }
        """);
    shell.write(
        "history.edn",
        """
        {:process 0, :type :invoke, :f :write, :value 1}
        {:process 0, :type :ok, :f :write, :value 1}
        {:process 0, :type :invoke, :f :read, :value nil}
        {:process 0, :type :ok, :f :read, :value 1}
        """);
  }

  static Stream<String> commands() {
    return Stream.of(
        "run @/calm.yaml",
        "compare @/calm.yaml --with system.nodes=3",
        "sweep @/calm.yaml --vary system.nodes=1,3 --seeds 1..1 --jobs 1",
        "sweep @/calm.yaml --vary system.nodes=1,3 --seeds 1..1 --jobs 1 --shard 1/1",
        FUZZ,
        "explore @/vote.yaml",
        "likelihood @/bug.yaml --runs 200 --jobs 1",
        CHECK);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aRerunReplacesItsOwnFilesAndKeepsAllOthers(String words) throws IOException {
    String command = words + " --out @/out";
    int code = type(command).code();
    assertThat(code).isIn(0, 1);
    Answer again = type(command);
    assertThat(again.code()).isEqualTo(code);
    assertThat(again.err()).doesNotContain("kept");

    List<String> marks = new ArrayList<>();
    Path outside = shell.write("outside/notes.txt", "outside");
    for (Path path : walk("out")) {
      String mark = "mark " + marks.size() + ".";
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        Files.writeString(path.resolve("notes.txt"), mark);
        Files.createSymbolicLink(path.resolve("link"), outside.resolveSibling(""));
        marks.add(mark);
      } else if (Files.isRegularFile(path) && !isHidden(path)) {
        Files.writeString(path, "\n# " + mark + "\n", StandardOpenOption.APPEND);
        marks.add(mark);
      }
    }
    long links = walk("out").stream().filter(path -> path.endsWith("link")).count();

    assertThat(type(command).code()).isEqualTo(code);

    assertThat(String.join("", contents("out").values())).contains(marks);
    assertThat(walk("out")).filteredOn(path -> path.endsWith("link")).hasSize((int) links);
    assertThat(outside).hasContent("outside");
  }

  @ParameterizedTest
  @MethodSource("commands")
  void aLinkInPlaceOfAResultIsNotWrittenThrough(String words) throws IOException {
    String command = words + " --out @/out";
    int code = type(command).code();
    Path own = shell.write("own.txt", "mine\n");
    for (Path path : walk("out")) {
      if (Files.isRegularFile(path) && !path.toString().contains("/fuzz/handler")) {
        Files.delete(path);
        Files.createSymbolicLink(path, own);
      }
    }

    assertThat(type(command).code()).isEqualTo(code);

    assertThat(own).hasContent("mine");
  }

  @Test
  void anInputInTheFolderOfItsRunStays() throws IOException {
    type(RUN);
    Path recording = shell.results("calm", 1).resolve("scenario.yaml");
    Path copy = Files.copy(recording, recording.resolveSibling("five.yaml"));
    String recorded = Shell.read(recording);

    assertThat(type("run " + copy + " --out @/out").code()).isZero();
    assertThat(type("run " + recording + " --out @/out").out()).doesNotContain("seed-1-2");
    Files.writeString(recording, recorded + "# mine\n");
    Answer edited = type("run " + recording + " --out @/out");

    assertThat(copy).hasContent(recorded);
    assertThat(recording).hasContent(recorded + "# mine\n");
    assertThat(edited.out()).contains("seed-1-2");
    assertThat(shell.file("out/calm/latest/result.json").toRealPath().toString())
        .contains("seed-1-2");
  }

  @Test
  void shrinkingDoesNotReplaceAnotherFailureThatItIsToldToWriteOver() {
    shell.write(
        "other.yaml", Shell.read(shell.file("bug.yaml")).replace("name: bug", "name: other"));
    assertThat(type(SHRINK + " --out @/test.yaml").code()).isZero();
    String first = Shell.read(shell.file("test.yaml"));

    Answer other = type(SHRINK.replace("bug", "other") + " --out @/test.yaml");

    assertThat(other.code()).isEqualTo(64);
    assertThat(other.err()).hasLineCount(1).contains("another failure");
    assertThat(shell.file("test.yaml")).hasContent(first);
    assertThat(type(SHRINK + " --out @/test.yaml").code()).isZero();
  }

  @Test
  void aWhatIfOfAWhatIfKeepsItsInput() throws IOException {
    type(RUN);
    type("replay @/out/calm/seed-1 --set network.latency=2ms --out @/out");
    Map<String, String> before = contents("out/calm/what-if-seed-1");
    String second =
        walk("out/calm/what-if-seed-1").stream()
            .filter(path -> path.endsWith("scenario.yaml"))
            .toList()
            .getLast()
            .toString();

    assertThat(type("replay " + second + " --set network.latency=3ms --out @/out").code()).isZero();

    assertThat(contents("out/calm/what-if-seed-1")).isEqualTo(before);
  }

  @Test
  void aCampaignDoesNotMoveItsInput() throws IOException {
    type(FUZZ + " --out @/out");
    Path input =
        walk("out").stream()
            .filter(path -> path.endsWith("generated.yaml"))
            .findAny()
            .orElseThrow();
    String text = Shell.read(input);

    Answer answer = type(FUZZ.replace("@/bug.yaml", input.toString()) + " --out @/out");

    assertThat(answer.code()).as(answer.err()).isEqualTo(1);
    assertThat(input).hasContent(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        FUZZ + " --out @/out --junit-xml",
        CHECK + " --no-files --junit-xml",
        SHRINK + " --out"
      })
  void aNamedOutputIsReplacedOnlyIfItIsEmptyOrUnedited(String command) throws IOException {
    Path own = shell.write("own.yaml", "name: mine\n");
    Files.createSymbolicLink(shell.file("link"), own);
    Path result = shell.write("result", "");
    assertThat(type(command + " @/result").code()).isIn(0, 1);
    assertThat(type(command + " @/result").code()).isIn(0, 1);
    Files.writeString(result, Shell.read(result).replaceFirst("\n", " \n"));
    Map<String, String> before = contents("");

    for (String taken : List.of("@/own.yaml", "@/link", "@/result", command.split(" ", -1)[1])) {
      Answer answer = type(command + " " + taken);

      assertThat(answer.code()).as(taken).isEqualTo(64);
      assertThat(answer.err()).hasLineCount(1);
      assertThat(answer.out()).isEmpty();
      assertThat(contents("")).isEqualTo(before);
    }
  }

  @Test
  void aHistoryInThePlaceOfItsResultIsRefusedBeforeAnyResultIsRemoved() throws IOException {
    type(CHECK + " --out @/out --junit-xml @/check.xml");
    Path result;
    try (Stream<Path> folders = Files.list(shell.file("out/check"))) {
      result = folders.findFirst().orElseThrow().resolve("result.json");
    }
    Files.delete(result);
    Files.createSymbolicLink(result, shell.file("history.edn"));
    Map<String, String> before = contents("");

    Answer answer = type(CHECK + " --out @/out --junit-xml @/check.xml");

    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err()).hasLineCount(1).contains("result.json is an input");
    assertThat(contents("")).isEqualTo(before);
  }

  @Test
  void aReportDoesNotReplaceAScenarioThatFaultlineWrote() {
    type(SHRINK);

    assertThat(type("merge @/parts --junit-xml @/minimal.yaml").err()).contains("JUnit report");
    assertThat(shell.file("minimal.yaml")).content().contains("found:");
  }

  @Test
  void shrinkingKeepsItsInputAndAnEditedResult() throws IOException {
    type(SHRINK);
    Path minimal = shell.file("minimal.yaml");
    String first = Shell.read(minimal);

    assertThat(type("shrink @/minimal.yaml --shrink-runs 3").out()).contains("minimal-2.yaml");
    assertThat(minimal).hasContent(first);

    Files.writeString(minimal, "# mine\n" + first);
    assertThat(type(SHRINK).out()).contains("bug-minimal.yaml");
    assertThat(minimal).hasContent("# mine\n" + first);
  }

  private Answer type(String command) {
    String classPath = command.startsWith("check") ? "" : " --classpath @/classpath";
    return shell.run((command + classPath).replace("@", folder.toString()).split(" ", -1));
  }

  private static boolean isHidden(Path path) {
    return String.valueOf(path.getFileName()).startsWith(".");
  }

  private List<Path> walk(String name) throws IOException {
    try (Stream<Path> paths = Files.walk(shell.file(name))) {
      return paths.sorted().toList();
    }
  }

  private Map<String, String> contents(String name) throws IOException {
    Map<String, String> contents = new TreeMap<>();
    for (Path path : walk(name)) {
      if (Files.isRegularFile(path)) {
        contents.put(path.toString(), Files.readString(path, StandardCharsets.ISO_8859_1));
      }
    }
    return contents;
  }
}
