package dev.faultline.campaign.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FaultsByStartEventTest {
  @Test
  void aFaultThatOutlastsTheFaultPhaseGetsNoOtherLengthThanTheStatedOne() {
    ScenarioWithResult sample =
        Failing.run(
            Failing.text(
                """
                duration: 1s
                system: { protocol: raft, nodes: 5 }
                faults:
                  - { at: 100ms, for: 200ms, crash: { target: n1 } }
                  - { at: 700ms, for: 300ms, crash: { target: n2 } }
                  - { at: 800ms, for: 1s, crash: { target: n3 } }
                """));
    RunTrace trace = RunTrace.of(sample, Failing.anyRunner());
    FaultsByStartEvent faults = new FaultsByStartEvent(sample, trace.events());

    assertThat(trace.events().stream().flatMap(event -> faults.words(event).stream()))
        .containsExactly(
            "crash n1 for 200ms",
            "crash n2 for 300ms",
            "crash n3 until the end of the fault phase");
  }
}
