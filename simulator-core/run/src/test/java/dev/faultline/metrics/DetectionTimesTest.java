package dev.faultline.metrics;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Verdict;
import dev.faultline.fault.Effect;
import dev.faultline.fixtures.Faults;
import dev.faultline.metrics.ImpactThreshold.TimeToDetect;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which suspicion detects a fault. */
class DetectionTimesTest extends ScriptedFatesFixture {
  @Test
  void onlyASuspicionOfWhomTheFaultHitDetectsIt() {
    assertThat(crashFrom2To6().detect()).isEqualTo(TimeSinceFault.UNTOLD);
    assertThat(verdict(TimeToDetect::new, "< 1s")).isEqualTo(Verdict.UNDECIDED);

    factsOfN3.putAll(
        Map.of(
            1000,
            new Suspected(N1),
            2100,
            new Suspected(NodeId.of("n2")),
            9000,
            new Suspected(N1)));
    assertThat(impacts().getFirst().detect().kind()).isEqualTo(TimeSinceFault.Kind.UNNOTICED);
    assertThat(verdict(TimeToDetect::new, "< 1s")).as("harmless").isEqualTo(Verdict.PASS);
    fails = during(2000, 3000);
    assertThat(verdict(TimeToDetect::new, "< 1s")).isEqualTo(Verdict.VIOLATION);

    factsOfN3.putAll(Map.of(2345, new Suspected(N1), 2500, new Suspected(N1)));
    assertThat(impacts().getFirst().detect()).isEqualTo(took(345));
  }

  @Test
  void aCrashOfSeveralNodesIsDetectedWithTheLastOfThem() {
    factsOfN3.putAll(
        Map.of(
            2100, new Suspected(N1),
            3500, new Suspected(NodeId.of("n2")),
            4000, new Suspected(N1)));

    assertThat(impacts(fault("a", 2000, 4000, crash("n1", "n2"))).getFirst().detect())
        .isEqualTo(took(1500));
    assertThat(verdict(TimeToDetect::new, "< 1s")).isEqualTo(Verdict.VIOLATION);
    Effect wipe = new Effect.Crash(Faults.named("n1", "n2"), true);
    assertThat(impacts(fault("a", 2000, 4000, wipe)).getFirst().detect()).isEqualTo(took(1500));
  }

  @Test
  void aFaultThatPassesWithinTheLimitNeedNotBeNoticed() {
    fails = during(2000, 2050).or(during(6000, 6500));
    factsOfN3.put(6300, new Suspected(N1));
    impacts(
        fault("brief", 1003, 2, crash("n2")),
        fault("a", 2000, 3000, crash("n2")),
        fault("b", 6000, 1000, crash("n1")));
    assertThat(verdict(TimeToDetect::new, "< 400ms")).isEqualTo(Verdict.PASS);
    assertThat(verdict(TimeToDetect::new, "< 300ms")).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void aHarmlessFaultIsNotDetectedByWhatALaterOneBringsAbout() {
    factsOfN3.put(6300, new Suspected(N1));
    impacts(
        fault("a", 1000, new Effect.ClockJump(Faults.named("n1"), Duration.ofMillis(1))),
        fault("b", 6000, 1000, crash("n1")));
    assertThat(verdict(TimeToDetect::new, "< 400ms")).isEqualTo(Verdict.PASS);
  }
}
