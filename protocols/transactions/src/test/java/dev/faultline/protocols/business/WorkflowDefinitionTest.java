package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.protocols.saga.system.SagaProtocol;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowDefinitionTest {
  private static final WorkflowDefinition SHOP =
      new WorkflowDefinition(WorkflowDefinition.SERVICES, WorkflowDefinition.STEPS, 2);

  @Test
  void anAmountIsAPositiveNumberAndAWord() {
    assertThat(Amount.parse(" 1  seat ")).isEqualTo(new Amount(1, "seat"));
    assertThatIllegalArgumentException().isThrownBy(() -> Amount.parse("0 seats"));
    assertThatIllegalArgumentException().isThrownBy(() -> Amount.parse("seat"));
  }

  @Test
  void theInitialBalanceMustCoverOneOrder() {
    assertThatCode(() -> SHOP.requirePossible("broker")).doesNotThrowAnyException();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> TestWorkflows.deploy(new SagaProtocol(), WorkflowDefinition.STEPS, 1))
        .withMessageContainingAll("initialBalance", "'charge' takes 2");
  }

  @ParameterizedTest
  @CsvSource({
    "'', services:",
    "shop all, services[1]",
    "shop bank shop, services[2]",
    "broker, services[0]"
  })
  void eachServiceNeedsANameOfItsOwn(String names, String path) {
    List<String> services = names.isEmpty() ? List.of() : List.of(names.split(" ", -1));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> new WorkflowDefinition(services, List.of(), 0).requirePossible("broker"))
        .withMessageStartingWith(path);
  }

  @Test
  void anUpgradeCannotChangeTheWorkflow() {
    assertThatCode(() -> SHOP.requireSame(SHOP)).doesNotThrowAnyException();
    Map.of(
            "services",
            new WorkflowDefinition(List.of("shop"), WorkflowDefinition.STEPS, 2),
            "steps",
            new WorkflowDefinition(WorkflowDefinition.SERVICES, WorkflowDefinition.AT_ONCE, 2),
            "initialBalance",
            new WorkflowDefinition(WorkflowDefinition.SERVICES, WorkflowDefinition.STEPS, 3))
        .forEach((setting, upgraded) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> SHOP.requireSame(upgraded))
                .withMessageStartingWith(setting));
  }

  @Test
  void campaignsMakeASlowStepNotCancellableAndAddACountermeasure() {
    Step slow = TestWorkflows.with("charge", "duration", TestWorkflows.millis(5)).get(1);

    assertThat(slow.variants(List.of()))
        .noneMatch(Step::isCancellable)
        .allMatch(variant -> variant.variants(List.of()).isEmpty())
        .map(
            Step::hasIdempotencyKey,
            Step::queriesStatus,
            variant -> variant.reconcileEvery().isPresent())
        .containsOnly(
            tuple(true, true, false), tuple(true, false, true), tuple(false, false, true));
    assertThat(WorkflowDefinition.STEPS.get(1).variants(List.of())).isEmpty();
  }

  @Test
  void reconciliationNeedsAPositiveIntervalAndACompensation() {
    Step charge = WorkflowDefinition.STEPS.get(1);

    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            new Step(
                charge.name(),
                charge.undo(),
                charge.at(),
                charge.after(),
                charge.take(),
                charge.of(),
                charge.refuses(),
                charge.undoFails(),
                charge.pivot(),
                charge.within(),
                charge.duration(),
                charge.cancellable(),
                charge.idempotencyKey(),
                charge.statusQuery(),
                Optional.of(Duration.ZERO)));
    assertThatIllegalArgumentException()
        .isThrownBy(() ->
            TestWorkflows.plan(TestWorkflows.with("ship", "reconcileEvery", Duration.ofSeconds(1))))
        .withMessageStartingWith("steps[3].reconcileEvery");
  }
}
