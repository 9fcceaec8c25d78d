package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.CallTrigger;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.ThreadStall;
import dev.faultline.scenario.Scenario;
import dev.faultline.trace.CallSite;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FaultWeakenerTest {
  private static StartCondition atRename(Duration from, int nth) {
    CallSite site = new CallSite(CallSite.Call.RENAME, CallSite.Point.BEFORE, List.of());
    return new StartCondition.OnEvent(
        new CallTrigger(site, from), Optional.empty(), nth, Duration.ZERO);
  }

  @Test
  void aStallIsNotReplacedByAnotherKindOfFault() {
    Scenario crash =
        Failing.text(
            """
            system: { protocol: raft }
            faults: [{ at: 1s, for: 1s, crash: { target: n1 } }]
            """);
    FaultAction action = ScenarioEditor.actions(crash).getFirst();
    Effect stall = new ThreadStall(action.effect().aim().orElseThrow());

    assertThat(
            FaultWeakener.neighbours(
                ScenarioEditor.withActions(
                    crash, List.of(ScenarioEditor.withEffect(action, stall)))))
        .isEmpty();
  }

  @Test
  void aFaultAtACallWaitsForTheFirstOneOfTheRunOrSinceAnEarlierFault() {
    Scenario timed =
        Failing.text(
            """
            duration: 9s
            system: { protocol: raft }
            faults:
              - { at: 1s, for: 1s, crash: { target: n1 } }
              - { at: 3s, for: 1s, crash: { target: n1 } }
              - { at: 5s, for: 1s, crash: { target: n1 } }
            """);
    List<FaultAction> actions = new ArrayList<>(ScenarioEditor.actions(timed));
    actions.set(1, ScenarioEditor.withAnchor(actions.get(1), atRename(Duration.ofSeconds(3), 2)));

    assertThat(FaultWeakener.atFirstCall(ScenarioEditor.withActions(timed, actions)))
        .map(candidate -> ScenarioEditor.actions(candidate).get(1).start())
        .containsExactly(atRename(Duration.ZERO, 1), atRename(Duration.ofSeconds(1), 1));
  }
}
