package dev.faultline.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.cli.InProcess;
import dev.faultline.terminal.Terminal.Screen;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What went wrong is never only in the verbose summary. */
@Tag("system")
class BadNewsTest {
  private static final Pattern DIAGNOSTIC_ID = Pattern.compile("\\[[a-z-]+/[a-z-]+]");

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft, nodes: 3                  | { at: 2s, for: 7s, crash: { target: [n1, n2] } }                | no operation succeeded from 2
          raft, nodes: 3                  | { at: 2s, crash: { target: [n1, n2] } }                         | not recovered at the end
          raft, nodes: 3                  | { at: 2s, drop: { message: InstallSnapshot } }                  | never acted
          raft, nodes: 3                  | { at: 2s, for: 2s, crash: { target: leader } }                  | outage
          balancer, nodes: 2              | { at: 2s, for: 1s, errors: { target: servers, share: 30% } }    | failed: server error
          two-phase-commit, nodes: 4      | { at: 2s, for: 6s, crash: { target: n3 } }                      | of the load
          raft, nodes: 3, config: { electionTimeout: 2s..2200ms } | { at: 8s, clock: { target: n1, drift: 1% } } | of them lost
          raft, nodes: 3                  | { every: 1s, for: 500ms, crash: { target: leader } }            | in all
          primary-backup, nodes: 3, config: { mode: asynchronous } | { at: 2s, partition: { isolate: n1 } }, { at: 2100ms, crash: { target: n1 } } | acknowledged writes
          """)
  void theDefaultSummaryHasIt(String system, String faults, String news) {
    Terminal terminal = new Terminal(folder);
    String yaml =
        """
        duration: 10s
        system: { protocol: %s }
        workload: { clients: 8, rate: 100/s }
        faults: [%s]
        """
            .formatted(system, faults);

    Screen screen = terminal.run(yaml);
    InProcess.Done verbose = InProcess.run("run", terminal.write(yaml), "--no-files");

    assertThat(screen.exit()).isEqualTo(verbose.exit());
    assertThat(screen.text()).contains(news).startsWith(verbose.output().split(" ", -1)[0]);
    assertThat(DIAGNOSTIC_ID.matcher(verbose.output()).results())
        .allSatisfy(id -> assertThat(screen.text()).contains(id.group()));
  }
}
