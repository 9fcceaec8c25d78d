package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.documentation.Page.Block;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Follows one page as a reader does: writes the files that it shows, and runs its commands. */
final class PageFollower {
  /** Shows the exit code of the command before it; without, that has to be 0. */
  private static final String EXIT = "echo $?";

  /** A command with arguments, in a {@code text} block or as code in a sentence. */
  private static final Pattern SLOW_COMMAND =
      Pattern.compile("(?:\\$ )?(\\./faultline \\S+ .*?)(?: {2}.*)?");

  private static final Pattern INLINE_CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern PLACEHOLDER = Pattern.compile(".* [A-Z]{2,}( .*)?");

  /** How much of a page is run. */
  enum Scope {
    /** The blocks {@code sh} and {@code console}. */
    QUICK,
    /** Like {@code QUICK}, but the page takes the new output of its commands, unchecked. */
    UPDATE,
    /** Also the commands in {@code text} blocks and sentences, and all that any command prints. */
    ALL
  }

  private final Page page;
  private final CommandExecutor executor;
  private final Scope scope;
  private final PrintedCommands printed;
  private final List<Ran> ran = new ArrayList<>();

  /** A command of the page and its exit code, with the commands that it printed. */
  record Ran(String command, int exit, List<PrintedCommands.Printed> printed) {}

  private PageFollower(Page page, CommandExecutor executor, Scope scope) {
    this.page = page;
    this.executor = executor;
    this.scope = scope;
    this.printed = new PrintedCommands(executor);
  }

  /** Follows a page in an emptied folder, and returns the page's commands that were run. */
  static List<Ran> follow(Page page, CommandExecutor executor, Scope scope)
      throws IOException, InterruptedException {
    PageFollower follower = new PageFollower(page, executor, scope);
    follower.follow();
    return follower.ran;
  }

  private void follow() throws IOException, InterruptedException {
    executor.clear();
    for (Block block : page.blocks()) {
      if (block.title().isPresent() && !isEdit(block)) {
        executor.write(block.title().get(), block.text());
      }
    }
    List<String> tests = new ArrayList<>();
    List<String> updated = new ArrayList<>(page.lines());
    for (Block block : page.blocks()) {
      if (isEdit(block)) {
        executor.edit(block.title().orElseThrow(), block.lines());
      }
      block.title().filter(file -> file.startsWith("src/test/java/")).ifPresent(tests::add);
      List<String> dialogue = play(block);
      if (block.language().equals("console") && !block.lines().contains(Transcript.ANYTHING)) {
        int end = updated.size() - (page.lines().size() - block.firstLine() - block.lines().size());
        updated.subList(end - block.lines().size(), end).clear();
        updated.addAll(end - block.lines().size(), dialogue);
      }
      if (scope == Scope.ALL && block.language().equals("text")) {
        runUnchecked(block.lines().stream());
      }
    }
    if (scope == Scope.ALL) {
      runUnchecked(
          page.prose().stream()
              .flatMap(line -> INLINE_CODE.matcher(line).results().map(code -> code.group(1))));
    }
    for (String test : tests) {
      CommandExecutor.Done done =
          executor.type("javac -cp " + CommandExecutor.JARS + " -d target/test-classes " + test);
      assertThat(done.exit()).as(done.output()).isZero();
    }
    if (scope == Scope.UPDATE) {
      Files.write(page.file(), updated);
    }
  }

  /** A titled {@code diff} block changes its file at that point of the page. */
  private static boolean isEdit(Block block) {
    return block.title().isPresent() && block.language().equals("diff");
  }

  /** Runs the commands of a block, and returns them with their output. */
  private List<String> play(Block block) throws IOException, InterruptedException {
    List<String> dialogue = new ArrayList<>();
    List<Transcript.Step> steps = Transcript.of(block).steps();
    for (int i = 0; i < steps.size(); i++) {
      Transcript.Step step = steps.get(i);
      if (isForTheReaderAlone(step.command())) {
        continue;
      }
      boolean exitIsShown = i + 1 < steps.size() && steps.get(i + 1).command().equals(EXIT);
      CommandExecutor.Done done = run(step.command());
      String what = block + "\n$ " + step.command() + "\n" + done.output();
      assertThat(exitIsShown || done.exit() == 0).as("exit %d of %s", done.exit(), what).isTrue();
      boolean mayChange = scope == Scope.UPDATE && !step.command().equals(EXIT);
      assertThat(mayChange || step.printed(done.output())).as("what is printed: %s", what).isTrue();
      dialogue.add("$ " + step.command());
      if (!step.output().isEmpty()) {
        done.output().lines().map(String::stripTrailing).forEach(dialogue::add);
      }
    }
    return dialogue;
  }

  /** Runs the commands among these lines, whose output and exit code the page does not state. */
  private void runUnchecked(Stream<String> lines) throws IOException, InterruptedException {
    for (String command : lines.flatMap(line -> slowCommand(line).stream()).toList()) {
      CommandExecutor.Done done = run(command);
      PrintedCommands.assertHasVerdict(done, page.name() + "\n$ " + command + "\n" + done.output());
    }
  }

  private static Optional<String> slowCommand(String line) {
    return Optional.of(SLOW_COMMAND.matcher(line))
        .filter(Matcher::matches)
        .map(command -> command.group(1))
        .filter(command -> !PLACEHOLDER.matcher(command).matches());
  }

  private CommandExecutor.Done run(String command) throws IOException, InterruptedException {
    CommandExecutor.Done done = executor.type(command);
    ran.add(new Ran(command, done.exit(), PrintedCommands.in(done.output())));
    if (scope == Scope.ALL) {
      printed.runAllOf(command, done);
    }
    return done;
  }

  /** Builds take too long here; CI runs both. What they name has to be there. */
  private static boolean isForTheReaderAlone(String command) {
    List<String> words = CommandExecutor.words(command);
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
    PathMatcher pattern = Page.ROOT.getFileSystem().getPathMatcher("glob:" + name + ".java");
    // Only sources are searched: other tests create and delete files in the build's folders.
    try {
      for (Path module : Modules.all()) {
        Path tests = Page.ROOT.resolve(module).resolve("src/test");
        try (Stream<Path> files = Files.exists(tests) ? Files.walk(tests) : Stream.empty()) {
          if (files.anyMatch(file -> pattern.matches(file.getFileName()))) {
            return true;
          }
        }
      }
      return false;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
