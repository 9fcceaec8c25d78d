package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InvariantWithIdleOverrideTest {
  @Test
  @DisplayName("it answers every question about a rule itself, those with a usual answer too")
  void complete() {
    assertThat(
            Arrays.stream(InvariantWithIdleOverride.class.getDeclaredMethods())
                .map(Method::getName))
        .containsAll(Arrays.stream(Invariant.class.getMethods()).map(Method::getName).toList());
  }

  private record Seen() implements Fact {}

  /** Counts the calls of its checks. */
  private record Rule(boolean seesCause, boolean judgesRest, AtomicInteger checks)
      implements Invariant {
    @Override
    public String name() {
      return "rule";
    }

    @Override
    public String reason() {
      return "It matters.";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Seen.class);
    }

    @Override
    public List<Class<?>> watches() {
      return List.of(String.class);
    }

    @Override
    public Optional<FactAssertion> claim(Fact fact, NodeId node) {
      return Optional.of(new FactAssertion("reporter", node.name()));
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      checks.incrementAndGet();
    }

    @Override
    public void atRest(Verdicts verdicts) {
      checks.incrementAndGet();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void onlyWhetherItMayBeIdleDiffersFromTheRule(boolean answer) {
    Rule rule = new Rule(answer, !answer, new AtomicInteger());
    InvariantWithIdleOverride same =
        new InvariantWithIdleOverride(new InvariantWithIdleOverride(rule, false), true);
    NodeId node = NodeId.of("n1");
    same.on(new Seen(), node, new InvariantRunner(List.of()));
    same.atRest(new InvariantRunner(List.of()));

    assertThat(
            List.<Function<Invariant, Object>>of(
                Invariant::name,
                Invariant::reason,
                Invariant::observes,
                Invariant::watches,
                Invariant::seesCause,
                Invariant::judgesRest,
                each -> each.claim(new Seen(), node)))
        .allSatisfy(question -> assertThat(question.apply(same)).isEqualTo(question.apply(rule)));
    assertThat(rule.checks()).hasValue(2);
    assertThat(rule.mayBeIdle()).isFalse();
    assertThat(InvariantWithIdleOverride.unwrap(same)).isSameAs(rule);
  }
}
