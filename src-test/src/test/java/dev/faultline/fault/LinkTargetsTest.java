package dev.faultline.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import dev.faultline.testkit.scenario.Scenarios;
import dev.faultline.values.NodeId;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults on links take the same targets as faults on nodes. */
class LinkTargetsTest {
  private static Scenario raft(String faults, String... overrides) {
    return Scenarios.parse(
        """
        duration: 4s
        system: { protocol: raft, nodes: 3 }
        workload: { service: kv, clients: 2, rate: 10/s }
        faults: [%s]
        """
            .formatted(faults),
        overrides);
  }

  private static NodeId leaderAt(RunResult result, long time) {
    return result.leaders().stream().filter(span -> span.from() <= time).toList().getLast().node();
  }

  private static Cut.OneWay cut(FaultAction action) {
    return (Cut.OneWay) ((Effect.Partition) action.effect()).cut();
  }

  @Test
  void eachOccurrenceCutsTheLinksToTheLeaderOfItsTime() {
    RunResult result =
        StoredFaults.runAndReplay(
            raft(
                "{ every: 1s, from: 1s, for: 800ms, partition: { oneWay: { from: servers, to: leader } } }",
                "system.config.checkQuorum=true"));

    assertThat(result.actions()).hasSize(3);
    for (int i = 0; i < 3; i++) {
      NodeId leader = leaderAt(result, result.faults().get(i).from());
      Cut.OneWay cut = cut(result.actions().get(i));
      assertThat(cut.to().resolved()).containsExactly(leader);
      assertThat(cut.from().resolved()).hasSize(2).doesNotContain(leader);
    }
    assertThat(cut(result.actions().get(1))).isNotEqualTo(cut(result.actions().get(0)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "at: 1s, clog: { from: leader, to: follower }",
        "at: 1s, clog: { from: leader, to: follower, message: AppendEntries }",
        "at: 1s, network: { to: leader, loss: 50% }",
        "at: 1s, drop: { from: leader, message: AppendEntries }",
        "at: 1s, delay: { from: follower, to: leader, by: 100ms }",
        "at: 1s, duplicate: { from: leader, to: majority }",
        "at: 1s, corrupt: { from: leader, to: { random: 1, of: servers } }",
        "at: 1s, partition: { links: [[leader, follower]] }",
        "at: 0s, partition: { oneWay: { from: leader, to: all } }",
        "on: { fact: BecameLeader }, partition: { oneWay: { from: reporter, to: minority } }",
        "on: { fact: BecameLeader }, partition: { links: [[follower, reporter]] }"
      })
  void aFaultActsOnTheLeadersLinksAndIsRecordedWithNodes(String fault) {
    RunResult result = StoredFaults.runAndReplay(raft("{ for: 1s, " + fault + " }"));

    Effect recorded = result.actions().getFirst().effect();
    assertThat(result.computeIdleFaults()).isEmpty();
    assertThat(LinkEnds.targets(recorded)).isEmpty();
    assertThat(recorded.named()).contains(leaderAt(result, result.faults().getFirst().from()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          follower      | follower                | 2
          { random: 1 } | leader                  | 2
          majority      | minority                | 3
          n1            | { random: 2 }           | 3
          { random: 1, of: zones } | { random: 1, of: zones } | 2
          """)
  void aRandomEndAvoidsTheOther(String from, String to, int nodes) {
    RunResult result =
        Scenarios.run(
            raft(
                "{ every: 100ms, from: 1s, for: 1ms, partition: { oneWay: { from: %s, to: %s } } }"
                    .formatted(from, to),
                "network.zones=[a, b, c]"));

    assertThat(result.actions())
        .hasSize(30)
        .allSatisfy(
            action -> assertThat(action.effect().named()).hasSize(nodes).doesNotHaveDuplicates());
  }

  @Test
  void aTargetWithoutNodesSkipsTheFaultInsteadOfSelectingAllLinks() {
    RunResult result = Scenarios.run(raft("{ at: 1s, network: { from: spare, loss: 100% } }"));

    assertThat(result.actions()).isEmpty();
    assertThat(result.computeIdleFaults())
        .map(IdleFault::label)
        .containsExactly("network spare → all");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          partition: { oneWay: { from: n1, to: leadr } } | did you mean 'leader'?
          clog: { from: reporter, to: n1 }               | only with the trigger 'on' or 'each'
          partition: { links: [[leader, majority]] }     | expected one node
          """)
  void refusesAnEndThatSelectsNothing(String fault, String message) {
    assertThatThrownBy(() -> raft("{ at: 1s, " + fault + " }")).hasMessageContaining(message);
  }

  @Test
  @Tag("system")
  void aRepeatedFaultThatMissesAGateKeepsItsRoles() {
    Scenario minimal =
        StoredFaults.shrunk(
            raft(
                "{ every: 1s, for: 900ms, partition: { oneWay: { from: servers, to: leader } } }",
                "checks=[{ availability: { atLeast: 99% } }]"));

    assertThat(minimal.faults())
        .singleElement()
        .matches(fault -> !LinkEnds.targets(fault.effect()).isEmpty());
    assertThat(Scenarios.run(minimal).violations()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"[leader, follower]", "[follower, leader]", "[{ random: 1 }, { random: 1 }]"})
  void aLinkAvoidsTheEndsOfEarlierOnes(String link) {
    RunResult result =
        StoredFaults.runAndReplay(
            raft("{ at: 1s, for: 1s, partition: { links: [%s, %s] } }".formatted(link, link)));

    Cut.Links cut = (Cut.Links) ((Effect.Partition) result.actions().getFirst().effect()).cut();
    assertThat(cut.links())
        .map(each -> Set.of(each.a(), each.b()))
        .hasSize(2)
        .doesNotHaveDuplicates();
  }
}
