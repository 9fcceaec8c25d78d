package dev.faultline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code check} prints by default and with {@code --quiet}. */
@Tag("system")
class ConciseCheckOutputTest {
  private static final String SKEW = "../../docs/examples/on-call.edn";
  private static final String APPEND =
      """
      {:process 0, :type :invoke, :f :txn, :value [[:append :x 1]]}
      {:process 0, :type :ok, :f :txn, :value [[:append :x 1]]}
      """;
  private static final String READ =
      """
      {:process 1, :type :invoke, :f :txn, :value [[:r :x nil]]}
      {:process 1, :type :ok, :f :txn, :value [[:r :x [1]]]}
      """;

  @TempDir private Path folder;
  private Shell shell;

  @BeforeEach
  void open() {
    shell = Shell.in(folder).concise();
  }

  private Answer check(String consistency, String... more) {
    List<String> words =
        List.of(
            "check",
            "--model=list-append",
            "--consistency=" + consistency,
            "--out=" + shell.file("out"));
    return shell.run(Stream.concat(words.stream(), Stream.of(more)).toArray(String[]::new));
  }

  @Test
  void aViolationHasItsAnomalyItsProofAndItsReport() {
    Answer answer = check("serializable", SKEW);

    assertThat(answer.code()).isEqualTo(ExitCode.NOT_AS_EXPECTED);
    assertThat(answer.out())
        .startsWith("VIOLATION  " + SKEW + " violates serializable: Write skew (G2-item)\n")
        .containsOnlyOnce("Write skew")
        .contains("So T1 would have to precede itself.", "3 ok")
        .doesNotContain("read as")
        .endsWith("Report: " + shell.file("out/check/on-call.edn/report.html") + "\n");
    assertThat(answer.out().lines()).hasSizeLessThanOrEqualTo(16);
    assertThat(check("serializable", SKEW, "--verbose").out()).contains("read as");
    assertThat(check("serializable", SKEW, "--quiet").out()).hasLineCount(1);
  }

  @Test
  void ofSeveralModelsTheAnswerNamesThoseThatAreViolated() {
    assertThat(check("serializable,read-committed", SKEW).out())
        .startsWith("VIOLATION  " + SKEW + " violates serializable\n")
        .containsPattern("held +read-committed");
    assertThat(check("all", SKEW).out())
        .contains("violates 4 of 18 models", "This violates repeatable-read.")
        .containsPattern("strongest +strong-snapshot-isolation")
        .doesNotContain("cursor-stability");
  }

  @Test
  void aPassShowsWhatItPermits() {
    assertThat(check("snapshot-isolation", SKEW).out())
        .startsWith("PASS  " + SKEW + ": no violation of snapshot-isolation\n")
        .contains("Write skew (G2-item), which snapshot-isolation permits");
  }

  @Test
  void aWarningIsShown() {
    String unread =
        shell
            .write("unread.edn", APPEND.replace(":append", ":r").replace("x 1", "x nil") + APPEND)
            .toString();

    assertThat(check("serializable", unread).out())
        .contains("\n  warning ")
        .doesNotStartWith("PASS  ");
    assertThat(check("serializable", unread, "--strict").out())
        .startsWith("UNDECIDED")
        .contains("\n  reason ");
  }

  @Test
  void theWorstOfSeveralHistoriesComesFirst() {
    String sound = shell.write("sound.edn", APPEND + READ).toString();
    String broken = shell.write("broken.edn", "no history").toString();

    assertThat(check("serializable", sound, SKEW).out())
        .startsWith("VIOLATION  2 histories: 1 passed, 1 violated, 0 undecided\n")
        .contains(sound, "Explain: ./faultline check " + SKEW, "Report: ");
    assertThat(check("serializable", sound, broken, "--quiet").out())
        .startsWith("BAD INPUT  2 histories")
        .hasLineCount(1);
  }
}
