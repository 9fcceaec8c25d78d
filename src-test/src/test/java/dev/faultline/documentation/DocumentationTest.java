package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Page.Block;
import dev.faultline.documentation.PageFollower.Ran;
import dev.faultline.documentation.PageFollower.Scope;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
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

  private static final Path README = Page.ROOT.resolve("README.md");

  /** These take longer than all other pages together, so only the nightly test follows them. */
  private static final Pattern SLOW_GUIDES =
      Pattern.compile(
          "docs/guides/(comparing|replicating-a-protocol|writing-a-protocol|your-architecture).md");

  /** What a snippet of a scenario leaves out. */
  private static final String SYSTEM = "system: { protocol: raft, nodes: 5 }\n";

  private static final String WORKLOAD = "workload: { service: kv, clients: 8, rate: 100/s }\n";

  @TempDir private Path folder;

  @Tag("system")
  @TestFactory
  @DisplayName("each page's files and commands do what it says")
  Stream<DynamicTest> pages() throws IOException {
    // The README has a test of its own, and TranslationTest compares the Chinese one with it.
    return follow(
        name -> !name.startsWith("README.") && (UPDATE || !SLOW_GUIDES.matcher(name).matches()),
        UPDATE ? Scope.UPDATE : Scope.QUICK);
  }

  @Tag("system")
  @Test
  @DisplayName("every command of the README works, and so does every command that they print")
  void readme() throws IOException, InterruptedException {
    try (CommandExecutor executor = new CommandExecutor(folder)) {
      List<Ran> ran = PageFollower.follow(Page.read(README), executor, Scope.ALL);

      assertThat(ran)
          .map(each -> CommandExecutor.words(each.command()).get(1) + " " + each.exit())
          .containsExactly(
              "run 0",
              "run 0",
              "new 0",
              "new 0",
              "test 1",
              "import 0",
              "run 1",
              "check 1",
              "fuzz 1");
      // Without this, a new layout of the summary would leave all printed commands untested.
      assertThat(ran.getLast().printed())
          .map(PrintedCommands.Printed::label)
          .contains("Reproduce:");
    }
  }

  @Tag("nightly")
  @TestFactory
  @DisplayName("every command of the guides works, and so does every command that they print")
  Stream<DynamicTest> guides() throws IOException {
    return follow(name -> name.startsWith("docs/guides/"), Scope.ALL);
  }

  private Stream<DynamicTest> follow(Predicate<String> isIncluded, Scope scope) throws IOException {
    Pattern only = Pattern.compile(System.getProperty("faultline.docs.only", ""));
    List<Page> pages = Page.all();
    CommandExecutor executor = new CommandExecutor(folder);
    return pages.stream()
        .filter(page -> isIncluded.and(only.asPredicate()).test(page.name()))
        .map(page ->
            DynamicTest.dynamicTest(page.name(), () -> PageFollower.follow(page, executor, scope)))
        .onClose(executor::close);
  }

  @TestFactory
  @DisplayName("each scenario, and each snippet of one, is valid")
  Stream<DynamicTest> scenarios() throws IOException {
    return Page.all().stream()
        .flatMap(page -> page.blocks().stream())
        .filter(block -> block.language().equals("yaml") && block.title().isEmpty())
        .map(block -> DynamicTest.dynamicTest(block.toString(), () -> validate(block)));
  }

  /** A snippet may name a program that the reader has, or that runs only on Linux. */
  private void validate(Block block) {
    assertThat(
            new ScenarioLoader(Protocols.installed())
                .parseForAnyMachine(completed(block.text()), "snippet", folder))
        .isNotNull();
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
        Page.read(README).blocks().stream()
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
