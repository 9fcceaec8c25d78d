package dev.faultline.documentation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.output.support.ExitCode;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Runs the commands that a command prints, as a user who copies them would. */
final class PrintedCommands {
  /** A row of a summary whose value is a command. A colon or two spaces end the row's label. */
  private static final Pattern ROW =
      Pattern.compile(
          "(?m)^ *(?:([A-Z][a-z ]+:(?= )|\\S+(?: \\S+)*(?= {2})) +)?((?:\\./faultline|\\S*javac|mvn) .+)$");

  private static final Pattern FINGERPRINT = Pattern.compile("(?m)^ +fingerprint +(\\p{XDigit}+)$");

  /** The commands that print {@code replay} for a failure, rather than for their own run. */
  private static final Set<String> FAILURE_FINDERS = Set.of("fuzz", "explore", "shrink", "merge");

  /** The labels of commands that ask for ever more seeds. */
  private static final Set<String> OPEN_ENDED = Set.of("Next seed:", "More seeds:");

  private final CommandExecutor executor;
  private final Set<String> seen = new HashSet<>();

  PrintedCommands(CommandExecutor executor) {
    this.executor = executor;
  }

  /** A command in an output, and the label of its row. */
  record Printed(String label, String command) {}

  static List<Printed> in(String output) {
    return ROW.matcher(output)
        .results()
        .filter(row -> !OPEN_ENDED.contains(String.valueOf(row.group(1))))
        .map(row -> new Printed(Optional.ofNullable(row.group(1)).orElse(""), row.group(2).strip()))
        .toList();
  }

  /**
   * Runs what a command printed, and what those commands print. The page's later commands do not
   * see the files that they write.
   */
  void runAllOf(String command, CommandExecutor.Done done)
      throws IOException, InterruptedException {
    seen.add(command);
    if (in(done.output()).stream().anyMatch(printed -> !seen.contains(printed.command()))) {
      CommandExecutor.Snapshot before = executor.snapshot();
      follow(command, done);
      executor.restore(before);
    }
  }

  private void follow(String command, CommandExecutor.Done done)
      throws IOException, InterruptedException {
    for (Printed printed : in(done.output())) {
      if (printed.command().startsWith("mvn ")) {
        return; // The commands after it need its build. NewProgramTest runs them.
      }
      // A shard prints the merge, which needs the other shards too. The page runs it.
      if (!command.contains(" --shard ") && seen.add(printed.command())) {
        CommandExecutor.Done next = executor.type(printed.command());
        verify(command, done, printed, next);
        follow(printed.command(), next);
      }
    }
  }

  /** Fails unless the printed command worked, and a replay or a rerun had the same result. */
  static void verify(
      String command, CommandExecutor.Done done, Printed printed, CommandExecutor.Done next) {
    String what =
        "$ %s%n%s%n$ %s%n%s".formatted(command, done.output(), printed.command(), next.output());
    assertHasVerdict(next, what);
    if (Set.of("again", "Run again:").contains(printed.label())) {
      assertThat(next.exit()).as("the exit code of the rerun: %s", what).isEqualTo(done.exit());
    } else if (Set.of("replay", "Reproduce:").contains(printed.label())) {
      if (FAILURE_FINDERS.contains(CommandExecutor.words(command).get(1))) {
        assertThat(next.output()).as("the replayed failure: %s", what).contains("VIOLATION");
      } else if (fingerprints(done).size() == 1) {
        assertThat(fingerprints(next)).as("the replay: %s", what).containsAll(fingerprints(done));
      } else if (CommandExecutor.words(command).get(1).equals("run")) {
        assertThat(next.exit()).as("the exit code of the replay: %s", what).isEqualTo(done.exit());
      }
    }
  }

  /** Fails after bad usage, bad input, nondeterminism or an internal error. */
  static void assertHasVerdict(CommandExecutor.Done done, String what) {
    assertThat(done.exit())
        .as("the exit code: %s", what)
        .isIn(ExitCode.AS_EXPECTED, ExitCode.NOT_AS_EXPECTED, ExitCode.UNDECIDED);
  }

  private static List<String> fingerprints(CommandExecutor.Done done) {
    return FINGERPRINT.matcher(done.output()).results().map(row -> row.group(1)).toList();
  }
}
