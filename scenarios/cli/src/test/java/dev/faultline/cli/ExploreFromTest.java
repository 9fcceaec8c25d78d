package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code faultline explore --from}: a search that starts within a run. */
@Tag("system")
class ExploreFromTest {
  private static final String TOLD_EARLY = "../library/two-phase-commit/flaw-t02-told-early.yaml";
  private static final String BOUNDS = " --crashes 1 --may-crash n1 --timeouts 1 --slow-disks n1";

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
  }

  private Answer explore(String words, String... more) {
    return shell.run(
        Stream.concat(Stream.of(("explore --no-files " + words).split(" ")), Stream.of(more))
            .toArray(String[]::new));
  }

  @Test
  void theSearchFindsTheBugAgainButNotWithTheFix() {
    String search = "--from " + TOLD_EARLY + " --event 8" + BOUNDS;
    Answer flawed = explore(search);
    Answer fixed = explore(search + " --set system.flaw=none");

    assertThat(flawed.out()).startsWith("VIOLATION ").contains("two-phase-commit/one-outcome");
    assertThat(flawed.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(fixed.out()).startsWith("PASS ").contains("0 operations");
    assertThat(fixed.code()).isZero();
    assertThat(fixed.err()).isEmpty();
  }

  @Test
  void aScenarioSuppliesTheBounds() {
    Path bounds =
        shell.write(
            "bounds.yaml",
            "{ duration: 1s, system: { protocol: two-phase-commit }, explore: { duplicates: 1 } }");
    Answer answer = explore("--from " + TOLD_EARLY + " --event 8", bounds.toString());

    assertThat(answer.out()).contains("1 duplicate");
    assertThat(answer.err()).contains("supplies only the bounds", "[input/interpretation]");
    assertThat(explore("--json --from " + TOLD_EARLY + " --event 8", bounds.toString()).out())
        .contains("\"input/interpretation\"");
  }

  @Test
  void aDiagnosticThatIsAnErrorFailsASearchThatPasses() {
    Path bounds =
        shell.write(
            "bounds.yaml",
            "{ duration: 1s, system: { protocol: raft }, explore: { duplicates: 1 } }");
    String search = "--from " + TOLD_EARLY + " --event 8 --set system.flaw=none --set diagnostics.";
    Answer strict = explore(search + "error=[input]", bounds.toString());
    Answer lenient = explore(search + "ignore=[input]", bounds.toString());

    assertThat(strict.out()).startsWith("PASS, not as expected");
    assertThat(strict.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(lenient.err()).isEmpty();
    assertThat(lenient.code()).isZero();
  }

  @Test
  void badInputGetsOneLine() {
    String from = "--from " + TOLD_EARLY;
    assertRefused(explore(from), "expected --event N");
    assertRefused(explore(TOLD_EARLY + " --event 3"), "expected --from FAILURE");
    assertRefused(explore("--crashes 1"), "expected a SCENARIO");
    assertRefused(explore(from + " --event 0"), "expected an event from 1 to");
    assertRefused(explore(from + " --event 9999"), "the last before the violation, got 9999");
    assertRefused(explore(from + " --event 8 --operations 1"), "expected at most 0");
    assertRefused(explore(from + " --event 8 " + TOLD_EARLY), "expected a section 'explore'");
  }

  private static void assertRefused(Answer answer, String reason) {
    assertThat(answer.code()).isEqualTo(64);
    assertThat(answer.err().lines().filter(line -> line.contains(reason))).hasSize(1);
    assertThat(answer.out()).isEmpty();
  }

  @Test
  void itReachesAFlawThatIsTooDeepForASearchFromTheStart() {
    String search =
        "--from ../library/raft/flaw-r40-late-sync.yaml --event 304 --crashes 1 --may-crash n3 --slow-disks n3";

    assertThat(explore(search, "--timer", "election timeout=1").out())
        .startsWith("VIOLATION ")
        .contains("raft/leader-completeness");
  }
}
