package dev.faultline.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.protocols.raft.RaftConfig;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios that cannot work are refused, with the place and the rule. */
class ImpossibleScenariosTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  private static Scenario load(String text) {
    return new ScenarioLoader(PROTOCOLS).parse(text, "x.yaml", List.of());
  }

  private static void refuses(String text, String message) {
    assertThatThrownBy(() -> load(text)).isInstanceOf(ScenarioException.class).hasMessage(message);
  }

  @ParameterizedTest(name = "{0}, {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          raft        | config: { heartbeat: 200ms }  | 1:58: system.config.heartbeat: heartbeat must be below the shortest election timeout, got 200ms and 150ms..300ms
          multi-paxos | config: { heartbeat: 200ms }  | 1:65: system.config.heartbeat: heartbeat must be below the shortest election timeout, got 200ms and 150ms..300ms
          raft        | upgrade: { heartbeat: 200ms } | 1:59: system.upgrade.heartbeat: heartbeat must be below the shortest election timeout, got 200ms and 150ms..300ms
          raft        | upgrade: { preVote: true }    | 1:57: system.upgrade.preVote: preVote can be enabled in an upgrade only if checkQuorum is on: servers without pre-vote still raise their terms, and a leader that has lost them must step down (etcd#8501)
          multi-paxos | upgrade: { preVote: true }    | 1:64: system.upgrade.preVote: preVote can be enabled in an upgrade only if checkQuorum is on: servers without pre-vote still raise their terms, and a leader that has lost them must step down (etcd#8501)
          consensus   | config: { patience: 20ms }    | 1:50: system.config: groupTimeout must be at least 5ms and below 'timeout', so that a group can fail over before the ballot times out, got 20ms and timeout 20ms
          """)
  void settingsThatDoNotGoTogether(String protocol, String settings, String complaint) {
    refuses(
        "system: { protocol: " + protocol + ", nodes: 5, " + settings + " }",
        "x.yaml:" + complaint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"multi-paxos", "paxos", "consensus"})
  void quorumsThatDoNotFitTheServersAreRefused(String protocol) {
    String system = "system: { protocol: " + protocol + ", nodes: 5, config: { quorum: ";
    String place = "x.yaml:1:" + (system.length() + 1) + ": system.config.quorum: ";
    refuses(
        system + "{ flexible: { prepare: 2, accept: 3 } } } }",
        place
            + "quorum counts must add up to more than the 5 servers, so that quorums intersect, got prepare 2 and accept"
            + " 3");
    refuses(
        system + "{ grid: { rows: 2, columns: 3 } } } }",
        place + "quorum grid of 2 rows and 3 columns needs 6 servers, got 5");
  }

  @Test
  @DisplayName("a program may deploy a system whose settings do not go together")
  void forced() {
    Scenario usual = load("system: { protocol: raft }\nduration: 2s");
    RaftConfig slow =
        new RaftConfig(
            DurationRange.parse("150ms..300ms"), Duration.ofSeconds(1), 64, Duration.ofSeconds(1));
    Scenario forced = usual.edited(draft -> draft.system = draft.system.withConfig(slow));
    assertThat(forced.prepare(PROTOCOLS).deployment().invariants()).isNotEmpty();
    assertThatThrownBy(() -> PROTOCOLS.check(forced.system()))
        .hasMessageStartingWith("heartbeat must be below");
  }

  private static String orders(String protocol, String... faults) {
    return "system: { protocol: "
        + protocol
        + ", nodes: 2, spares: 1 }\nfaults:\n  - "
        + String.join("\n  - ", faults);
  }

  @ParameterizedTest
  @ValueSource(strings = {"raft", "multi-paxos"})
  void removingTheLastVoterIsRefused(String protocol) {
    String rule = "this admin command would remove the last voter";
    refuses(
        orders(protocol, "{ at: 1s, remove: { target: all } }"),
        "x.yaml:3:23: faults[0].remove: " + rule);
    refuses(
        orders(
            protocol,
            "{ at: 9s, remove: { target: n3 } }",
            "{ at: 1s, members: { target: n3 } }",
            "{ at: 2s, crash: { target: leader } }"),
        "x.yaml:3:23: faults[0].remove: " + rule);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ at: 1s, remove: { target: n1 } }",
        "{ at: 1s, add: { target: n3 } }",
        "{ at: 1s, add: { target: spare } }",
        "{ at: 1s, replace: { target: n1 } }",
        "{ every: 9s, for: 1s, members: { target: n3 } }",
        "{ on: { fact: BecameLeader }, add: { target: n3 } }"
      })
  @DisplayName("an order that may be carried out, as far as anyone can tell, is not refused")
  void perhaps(String earlier) {
    String removal =
        earlier.contains("remove")
            ? "{ at: 9s, remove: { target: leader } }"
            : "{ at: 9s, remove: { target: [n1, n2] } }";
    assertThatCode(() -> load(orders("raft", earlier, removal))).doesNotThrowAnyException();
  }
}
