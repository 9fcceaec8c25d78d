package dev.faultline.protocols.business;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PlanTest {
  private static final List<String> SERVICES = List.of("shop", "bank");
  private static final Amount ONE = new Amount(1, "item");

  private static Step step(String name, String... after) {
    return plain(name, Optional.of("undo-" + name), Optional.of(List.of(after)));
  }

  private static Step plain(String name, Optional<String> undo, Optional<List<String>> after) {
    Step plain = Step.plain(name, undo, "shop");
    return new Step(
        plain.name(),
        plain.undo(),
        plain.at(),
        after,
        plain.take(),
        plain.of(),
        plain.refuses(),
        plain.undoFails(),
        plain.pivot(),
        plain.within(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static Step last(String name, String... after) {
    return plain(name, Optional.empty(), Optional.of(List.of(after)));
  }

  private static Plan plan(Step... steps) {
    return new Plan(List.of(steps), SERVICES);
  }

  private static void refuses(String complaint, Step... steps) {
    assertThatThrownBy(() -> plan(steps))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(complaint);
  }

  private static List<String> names(List<Step> steps) {
    return steps.stream().map(Step::name).toList();
  }

  @Test
  @DisplayName("branches go on side by side, and meet where a step waits for both")
  void branches() {
    Plan plan = plan(step("a"), step("b", "a"), step("c", "a"), last("d", "b", "c"));
    assertThat(names(plan.ready(List.of()))).containsExactly("a");
    assertThat(names(plan.ready(List.of("a")))).containsExactly("b", "c");
    assertThat(names(plan.ready(List.of("a", "c")))).containsExactly("b");
    assertThat(names(plan.ready(List.of("a", "b", "c")))).containsExactly("d");
  }

  @Test
  @DisplayName("each branch is undone from its end, also over a step that is not undone")
  void undoing() {
    Plan plan =
        plan(
            step("a"),
            step("b", "a"),
            last("look", "b"),
            step("c", "look"),
            step("d", "a"),
            last("e", "c", "d"));
    assertThat(names(plan.undoable(List.of("a", "b", "c", "d")))).containsExactly("c", "d");
    assertThat(names(plan.undoable(List.of("a", "b", "d")))).containsExactly("b", "d");
    assertThat(names(plan.undoable(List.of("a", "b")))).containsExactly("b");
    assertThat(names(plan.undoable(List.of("a")))).containsExactly("a");
  }

  @Test
  @DisplayName("a step waits for the one before it, unless it says otherwise")
  void order() {
    Plan plan =
        plan(
            Step.plain("a", Optional.of("x"), "shop"),
            Step.plain("b", Optional.of("y"), "bank"),
            step("c"));
    assertThat(plan.before("b")).containsExactly("a");
    assertThat(plan.before("c")).isEmpty();
    assertThat(plan.after("a")).containsExactly("b");
  }

  @Test
  @DisplayName("the last step decides, if nothing undoes it; otherwise the one that is marked")
  void pivot() {
    assertThat(plan(step("a"), last("b", "a")).pivot().map(Step::name)).contains("b");
    assertThat(plan(step("a"), step("b", "a")).pivot()).isEmpty();
    Plan marked = plan(step("a"), last("b", "a").asPivot(), last("c", "b"));
    assertThat(marked.pivot().map(Step::name)).contains("b");
    assertThat(marked.isBehindPivot(marked.step("c"))).isTrue();
    assertThat(marked.isDecided(List.of("a"))).isFalse();
    assertThat(marked.isDecided(List.of("a", "b"))).isTrue();
  }

  @Test
  @DisplayName("what does not fit together is refused, with its place")
  void complaints() {
    refuses("steps: expected 1 to 100 steps, got 0");
    refuses("steps[1].do: the step name 'a' is already used", step("a"), step("a"));
    refuses(
        "steps[0].at: expected shop or bank, got 'bnak'",
        Step.plain("a", Optional.empty(), "bnak"));
    refuses("steps[1].after: expected a or b, got 'x'", step("a"), step("b", "x"));
    refuses(
        "steps[1].after: steps must not wait for each other in a cycle, but b waits for c waits for b",
        step("a"),
        step("b", "a", "c"),
        step("c", "b"));
    refuses(
        "steps[0].after: steps must not wait for each other in a cycle, but a waits for a",
        step("a", "a"));
    refuses(
        "steps[1].pivot: 'a' is already the pivot, and there can be only one",
        last("a").asPivot(),
        last("b", "a").asPivot());
    refuses(
        "steps[0].undo: the pivot step is never compensated; remove this key", step("a").asPivot());
    refuses(
        "steps[0].undoFails: the step 'a' has no compensation; remove this key",
        ConfigOverrides.with(last("a"), "undoFails", Optional.of(Share.ALL)));
    refuses(
        "steps[1].undo: steps after the pivot 'a' are never compensated; remove this key",
        last("a").asPivot(),
        step("b", "a"));
    refuses(
        "steps[1].take: steps after the pivot 'a' must not fail; move this step before the pivot",
        last("a").asPivot(),
        last("b", "a").taking(ONE, Owner.ITEM));
    refuses(
        "steps[0]: 'a' needs a compensation ('undo'), because later steps can fail; add one, or set 'pivot: true' on this step",
        last("a").taking(ONE, Owner.ITEM),
        step("b", "a"));
    refuses(
        "steps[1].after: 'b' can fail after the pivot 'a' has completed; order the pivot after it",
        last("a").asPivot(),
        step("b"));
  }

  @Test
  @DisplayName("steps that are all done at once wait for nothing, and can all be undone")
  void atOnce() {
    Plan plan = Plan.atOnce(WorkflowDefinition.AT_ONCE, WorkflowDefinition.SERVICES);
    assertThat(plan.ready(List.of())).hasSameSizeAs(WorkflowDefinition.AT_ONCE);
    assertThat(plan.pivot()).isEmpty();

    Plan saga = Plan.atOnce(WorkflowDefinition.STEPS, WorkflowDefinition.SERVICES);
    assertThat(saga.ready(List.of())).hasSameSizeAs(WorkflowDefinition.STEPS);
    assertThat(saga.steps()).allMatch(step -> step.undo().isPresent());
    assertThat(saga.pivot()).isEmpty();
  }

  @Test
  @DisplayName("a business of many branches is checked at once")
  void manyBranches() {
    List<Step> steps = new ArrayList<>(List.of(step("a0"), step("b0")));
    for (int i = 1; i < Plan.MOST_STEPS / 2; i++) {
      steps.add(step("a" + i, "a" + (i - 1), "b" + (i - 1)));
      steps.add(step("b" + i, "a" + (i - 1), "b" + (i - 1)));
    }
    Plan plan = new Plan(steps, SERVICES);
    assertThat(plan.after("a0")).hasSize(Plan.MOST_STEPS - 2);
    assertThat(IntStream.range(0, steps.size()).mapToObj(i -> plan.steps().get(i)))
        .containsExactlyElementsOf(steps);
  }

  @Test
  void thePivotHasTheDefaultTimeoutWhateverItsWithin() {
    Plan plan = TestWorkflows.plan(TestWorkflows.with("ship", "within", Duration.ofSeconds(9)));

    assertThat(plan.limit(plan.step("ship"), Duration.ofSeconds(1))).hasSeconds(1);
  }
}
