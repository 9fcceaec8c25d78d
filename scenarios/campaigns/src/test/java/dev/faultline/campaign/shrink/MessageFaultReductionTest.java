package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.FaultAction;
import dev.faultline.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

class MessageFaultReductionTest {
  private static final Scenario DROPS =
      raft(
          """
          - { id: a, at: 2s, drop: { from: n1, to: n2, message: Vote, count: 1 } }
          - { id: b, at: 1s, drop: { from: n1, to: n2, message: Vote, count: 2 } }
          - { id: c, at: 3s, drop: { from: n1, to: n2, message: AppendEntries, count: 1 } }
          - { id: d, at: 4s, drop: { from: n1, to: n3, message: Vote, count: 1 } }
          """);

  private static Scenario raft(String faults) {
    return Failing.text("duration: 5s\nsystem: { protocol: raft }\nfaults:\n" + faults);
  }

  @Test
  void dropsOfOneTypeOnOneLinkAreMergedIntoTheEarliest() {
    Scenario merged =
        raft(
            """
            - { id: c, at: 3s, drop: { from: n1, to: n2, message: AppendEntries, count: 1 } }
            - { id: d, at: 4s, drop: { from: n1, to: n3, message: Vote, count: 1 } }
            - { id: b, at: 1s, drop: { from: n1, to: n2, message: Vote, count: 3 } }
            """);

    assertThat(FaultWeakener.withMergedDrops(DROPS))
        .map(Scenario::faults)
        .containsExactly(merged.faults());
  }

  @Test
  void theFaultsOfOneTypeOrLinkAreRemovedTogether() {
    assertThat(ExplicitMessageFaultsPass.withoutOneGroup(DROPS))
        .map(left -> ScenarioEditor.actions(left).stream().map(FaultAction::id).toList())
        .containsExactlyInAnyOrder(List.of("c"), List.of("d"));
  }

  @Test
  void theCountOfMergedDropsDoesNotOverflow() {
    Scenario unlimited =
        raft(
            """
            - { id: a, at: 1s, drop: { message: Vote, count: 2147483647 } }
            - { id: b, at: 2s, drop: { message: Vote, count: 1 } }
            """);

    assertThat(FaultWeakener.withMergedDrops(unlimited))
        .map(Scenario::faults)
        .containsExactly(unlimited.faults().subList(0, 1));
  }
}
