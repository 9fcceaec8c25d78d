package dev.faultline.cli;

import static dev.faultline.testkit.ProbeProtocol.Behaviour.SOUND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.Shell.Answer;
import dev.faultline.output.support.ExitCode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TraceCommandTest {
  @TempDir private Path folder;
  private Shell shell;
  private Path scenario;

  @BeforeEach
  void open() {
    shell = Shell.in(folder);
    scenario = shell.scenario(SOUND);
  }

  @Test
  @DisplayName("steps are chosen by time, node and type")
  void chosen() {
    String all = shell.probe("trace", scenario).out();
    String early = shell.probe("trace", scenario, "--to", "1s").out();
    String late = shell.probe("trace", scenario, "--from", "1s").out();

    assertThat(early + late).isEqualTo(all);
    assertThat(early).isNotEmpty();
    assertThat(shell.probe("trace", scenario, "--node", "c1").out().lines())
        .isNotEmpty()
        .allMatch(line -> line.contains("c1"));
    assertThat(shell.probe("trace", scenario, "--type", "start").out().lines())
        .isNotEmpty()
        .allMatch(line -> line.endsWith(" starts"));
    assertThat(shell.probe("trace", scenario, "--without", "start").out())
        .doesNotContain(" starts\n");
  }

  @Test
  @DisplayName("a story has only the steps that led to the violation")
  void story() {
    Path failing =
        shell.write(
            "failing.yaml",
            """
            seed: 1
            duration: 2s
            system: { protocol: probe, nodes: 3, config: { behaviour: forgetting } }
            workload: { service: register, clients: 3, rate: 50/s, mix: { write: 100% } }
            network: { loss: 30% }
            """);
    List<String> all = shell.probe("trace", failing).out().lines().toList();
    List<String> story = shell.probe("trace", failing, "--explain").out().lines().toList();

    assertThat(all).containsSubsequence(story).hasSizeGreaterThan(2 * story.size());
    assertThat(story.getLast()).contains("reports Wrote");
  }

  @Test
  @DisplayName("a node or type that never was gets one line with the nearest that was")
  void misspelt() {
    Answer node = shell.probe("trace", scenario, "--node", "n11");
    assertThat(node.code()).isEqualTo(ExitCode.NOTHING_MATCHED);
    assertThat(node.err()).contains("no node is called 'n11'; did you mean 'n1'?").hasLineCount(1);

    Answer type = shell.probe("trace", scenario, "--without", "strat");
    assertThat(type.code()).isEqualTo(ExitCode.NOTHING_MATCHED);
    assertThat(type.err()).contains("no step is of the type 'strat'; did you mean 'start'?");
    assertThat(type.out()).isEmpty();
  }

  @Test
  @DisplayName("a time without a unit and an unknown format get one line")
  void usageError() {
    Answer time = shell.probe("trace", scenario, "--from", "5");
    assertThat(time.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(time.err()).contains("expected a duration with a unit").hasLineCount(1);

    Answer format = shell.probe("trace", scenario, "--format", "mermade");
    assertThat(format.code()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(format.err()).contains("mermade").hasLineCount(1);
  }

  @Test
  @DisplayName("a diagram that is too long for Mermaid gets a warning, and is written all the same")
  void tooLongForMermaid() {
    Answer whole = shell.probe("trace", scenario, "--format=mermaid", "--set=duration=20s");
    assertThat(whole.code()).isZero();
    assertThat(whole.out().length()).isGreaterThan(50_000);
    assertThat(whole.err()).contains("mermaid refuses more than 50", "--explain", "--from", "--to");

    assertThat(shell.probe("trace", scenario, "--format=mermaid").err()).isEmpty();
  }
}
