package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.check.Violation;
import dev.faultline.scenario.file.ScenarioLoader;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Raft where no more than a core heals, in the partially connected clusters of Howard and Abraham,
 * "Raft does not Guarantee Liveness in the face of Network Faults" (2020).
 */
class CoreScenariosTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  /** n4 hears n2 only, and n5 hears n3 only. */
  private static final String HANGING =
      "faults: [{ at: 3s, partition: { links: [[n4, n1], [n4, n3], [n4, n5], [n5, n1], [n5, n2]] }"
          + " }]\n";

  /** n4 leads and hears n2 only; n5 is down. */
  private static final String STALE =
      """
      faults:
        - { at: 0s, for: 2s, clock: { target: [n1, n2, n3, n5], drift: -60% } }
        - { at: 3s, crash: { target: n5 } }
        - { at: 4s, partition: { links: [[n4, n1], [n4, n3]] } }
      """;

  private static Scenario load(String system, String more) {
    return new ScenarioLoader(PROTOCOLS)
        .parse(
            "system: { protocol: raft, nodes: 5, spares: 1"
                + system
                + " }\n"
                + "duration: 5s\nrecovery: core\n"
                + "workload: { service: kv, clients: 2, rate: 20/s }\n"
                + more,
            "core",
            List.of());
  }

  /** Without the rules that see a flaw at work: they would end the run before the recovery. */
  private static List<String> broken(String flaw, String faults) {
    Scenario scenario =
        load(
            flaw + ", config: { preVote: true, checkQuorum: true }",
            faults + "skipChecks: [raft]\n");
    return new SeedRunner(PROTOCOLS)
        .run(scenario).result().violations().stream().map(Violation::check).toList();
  }

  @Test
  @DisplayName("servers that cannot hear the leader depose it again and again, without pre-vote")
  void disturbed() {
    assertThat(broken(", flaw: R32", HANGING)).containsExactly("liveness");
    assertThat(broken("", HANGING)).isEmpty();
  }

  @Test
  @DisplayName("a leader without a majority keeps others from electing one, without check-quorum")
  void stale() {
    assertThat(broken(", flaw: R33", STALE)).containsExactly("liveness");
    assertThat(broken("", STALE)).isEmpty();
  }

  @Test
  @DisplayName("a system that may need more than a core is refused, and so are orders")
  void refused() {
    assertThatThrownBy(() -> load(", config: { preVote: true }", ""))
        .isInstanceOf(ScenarioException.class)
        .hasMessage(
            "core:3:11: recovery: under these settings raft may need more than a quorum to make progress, and 'core' heals only a quorum");
    assertThatThrownBy(() ->
            load(
                ", config: { preVote: true, checkQuorum: true }",
                "faults: [{ at: 1s, add: { target: n6 } }]\n"))
        .isInstanceOf(ScenarioException.class)
        .hasMessage(
            "core:3:11: recovery: 'core' cannot be combined with membership changes, during which"
                + " the required quorum is unknown");
  }
}
