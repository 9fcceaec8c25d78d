package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Page.Block;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the documentation as a reader does: writes the files that it shows, types its commands,
 * and compares what they print. {@code -Dfaultline.docs.update=true} writes what they print now
 * into the pages instead, exit codes excepted; review the difference.
 */
class DocumentationTest {
  private static final boolean UPDATE = Boolean.getBoolean("faultline.docs.update");

  /** Shows the exit code of the command before it; without, that has to be 0. */
  private static final String EXIT = "echo $?";

  /** What a snippet of a scenario leaves out. */
  private static final String SYSTEM = "system: { protocol: raft, nodes: 5 }\n";

  private static final String WORKLOAD = "workload: { service: kv, clients: 8, rate: 100/s }\n";

  @TempDir private Path folder;

  @Tag("system")
  @TestFactory
  @DisplayName("each page's files and commands do what it says")
  Stream<DynamicTest> pages() throws IOException {
    Pattern only = Pattern.compile(System.getProperty("faultline.docs.only", ""));
    List<Page> pages = Page.all();
    Desk desk = new Desk(folder);
    return pages.stream()
        // TranslationTest shows that its commands are those of README.md.
        .filter(page -> !page.name().equals("README.zh-CN.md"))
        .filter(page -> only.matcher(page.name()).find())
        .map(page -> DynamicTest.dynamicTest(page.name(), () -> follow(page, desk)))
        .onClose(desk::close);
  }

  private void follow(Page page, Desk desk) throws IOException, InterruptedException {
    desk.clear();
    for (Block block : page.blocks()) {
      if (block.title().isPresent() && !isEdit(block)) {
        desk.write(block.title().get(), block.text());
      }
    }
    List<String> tests = new ArrayList<>();
    List<String> updated = new ArrayList<>(page.lines());
    for (Block block : page.blocks()) {
      if (isEdit(block)) {
        desk.edit(block.title().orElseThrow(), block.lines());
      }
      block.title().filter(file -> file.startsWith("src/test/java/")).ifPresent(tests::add);
      List<String> dialogue = play(block, desk);
      if (block.language().equals("console") && !block.lines().contains(Transcript.ANYTHING)) {
        int end = updated.size() - (page.lines().size() - block.firstLine() - block.lines().size());
        updated.subList(end - block.lines().size(), end).clear();
        updated.addAll(end - block.lines().size(), dialogue);
      }
    }
    for (String test : tests) {
      Desk.Done done = desk.type("javac -cp " + Desk.JARS + " -d target/test-classes " + test);
      assertThat(done.exit()).as(done.output()).isZero();
    }
    if (UPDATE) {
      Files.write(page.file(), updated);
    }
  }

  /** A titled {@code diff} block changes its file at that point of the page. */
  private static boolean isEdit(Block block) {
    return block.title().isPresent() && block.language().equals("diff");
  }

  /** Types the commands of a block; gives back the dialogue as it was. */
  private static List<String> play(Block block, Desk desk)
      throws IOException, InterruptedException {
    List<String> dialogue = new ArrayList<>();
    List<Transcript.Step> steps = Transcript.of(block).steps();
    for (int i = 0; i < steps.size(); i++) {
      Transcript.Step step = steps.get(i);
      if (isForTheReaderAlone(step.command())) {
        continue;
      }
      boolean exitIsShown = i + 1 < steps.size() && steps.get(i + 1).command().equals(EXIT);
      Desk.Done done = desk.type(step.command());
      String what = block + "\n$ " + step.command() + "\n" + done.output();
      assertThat(exitIsShown || done.exit() == 0).as("exit %d of %s", done.exit(), what).isTrue();
      boolean mayChange = UPDATE && !step.command().equals(EXIT);
      assertThat(mayChange || step.printed(done.output())).as("what is printed: %s", what).isTrue();
      dialogue.add("$ " + step.command());
      done.output().lines().map(String::stripTrailing).forEach(dialogue::add);
    }
    return dialogue;
  }

  /** Builds take too long here; CI runs both. What they name has to be there. */
  private static boolean isForTheReaderAlone(String command) {
    List<String> words = Desk.words(command);
    String program = words.get(0);
    if (program.equals("mvn")) {
      words.stream()
          .filter(word -> word.startsWith("-Dtest="))
          .flatMap(word -> Stream.of(word.substring("-Dtest=".length()).split(",")))
          .forEach(name -> assertThat(isTest(name)).as("%s is a test", name).isTrue());
      return true;
    }
    if (program.equals(".ci/run") || program.equals("src-test/benchmark")) {
      assertThat(Page.ROOT.resolve(program)).isExecutable();
      return true;
    }
    return false;
  }

  private static boolean isTest(String name) {
    // Only sources are searched: other tests create and delete files in the build's folders.
    try {
      for (Path module : Modules.all()) {
        Path tests = Page.ROOT.resolve(module).resolve("src/test");
        try (Stream<Path> files = Files.exists(tests) ? Files.walk(tests) : Stream.empty()) {
          if (files.anyMatch(file -> file.endsWith(name + ".java"))) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  @TestFactory
  @DisplayName("each scenario, and each snippet of one, is valid")
  Stream<DynamicTest> scenarios() throws IOException {
    return Page.all().stream()
        .flatMap(page -> page.blocks().stream())
        .filter(block -> block.language().equals("yaml") && block.title().isEmpty())
        .map(block -> DynamicTest.dynamicTest(block.toString(), () -> validate(block)));
  }

  private void validate(Block block) throws IOException {
    Path file = Files.createTempFile(folder, "snippet", ".yaml");
    Files.writeString(file, completed(block.text()));
    assertThat(new ScenarioLoader(Protocols.installed()).load(file, List.of())).isNotNull();
  }

  private static String completed(String text) {
    return (has(text, "system") ? "" : SYSTEM) + (has(text, "workload") ? "" : WORKLOAD) + text;
  }

  private static boolean has(String text, String section) {
    return text.lines().anyMatch(line -> line.startsWith(section + ":"));
  }

  @Test
  @DisplayName("the README shows exactly two commands before anything else: run, and test")
  void twoCommands() throws IOException {
    List<String> commands =
        Page.read(Page.ROOT.resolve("README.md")).blocks().stream()
            .filter(block -> block.language().equals("sh"))
            .limit(2)
            .flatMap(block -> block.lines().stream())
            .toList();
    assertThat(commands)
        .containsExactly(
            "./faultline run scenarios/library/raft/minority-partition.yaml", "mvn -B verify");
    assertThat(Files.readString(Page.ROOT.resolve(".ci/run"))).contains(commands);
  }
}
