package dev.faultline.protocols.saga;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.business.Countermeasure;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.business.StepLedger.State;
import dev.faultline.protocols.business.TestWorkflows;
import dev.faultline.protocols.business.WorkflowDefinition;
import dev.faultline.protocols.durable.StableLog;
import dev.faultline.protocols.kit.DurableState;
import dev.faultline.protocols.saga.flawed.SagaFlaw;
import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.testkit.FakeDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules decide correctly, and name a flaw only once it would have decided otherwise. */
class FlawTrackingSagaRulesTest {
  private static final Plan PLAN = TestWorkflows.plan(WorkflowDefinition.STEPS);

  private final List<String> differing = new ArrayList<>();
  private final SagaRules rules =
      tracking(
          Stream.of(SagaFlaw.values()).collect(Collectors.toMap(SagaFlaw::name, SagaFlaw::rules)));

  private SagaRules tracking(Map<String, SagaRules> flaws) {
    return new FlawTrackingSagaRules(
        new FlawedVariants<>(SagaRules.class, new TreeMap<>(flaws), differing::add));
  }

  @Test
  void noFlawDiffersWhileEachRequestComesOnceAndInOrder() {
    assertThat(rules.mayCarryOut(Optional.empty())).isTrue();
    assertThat(rules.givesBack(Optional.of(State.DONE))).isTrue();
    assertThat(rules.takes(Countermeasure.RE_READ, List.of())).isFalse();
    assertThat(rules.toUndo(PLAN, List.of("open", "charge", "reserve", "ship")))
        .containsExactly("open", "charge", "reserve");
    assertThat(differing).isEmpty();
  }

  @Test
  void eachFlawDiffersAtTheRuleThatItBreaks() {
    assertThat(rules.mayCarryOut(Optional.of(State.DONE))).isFalse();
    assertThat(rules.givesBack(Optional.empty())).isFalse();
    assertThat(rules.takes(Countermeasure.RE_READ, WorkflowDefinition.ISOLATION)).isTrue();
    assertThat(rules.toUndo(PLAN, List.of("open"))).containsExactly("open");
    assertThat(differing).containsExactly("T12", "T09", "T15", "T25");
  }

  @Test
  void aFlawThatSkipsTheSyncDiffersAtEveryCompletedStep() {
    SagaRules hasty =
        new SagaRules() {
          @Override
          protected void whenWritten(StableLog<?> log, Runnable next) {
            next.run();
          }
        };
    FakeDisk disk = new FakeDisk();
    List<String> continued = new ArrayList<>();
    tracking(Map.of("hasty", hasty))
        .whenWritten(
            new DurableState<String>(disk, 0, change -> {}, List::of), () -> continued.add("next"));
    disk.completeSyncs();

    assertThat(continued).containsExactly("next");
    assertThat(differing).containsExactly("hasty");
  }
}
