package dev.faultline.reports.story;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ViolationSubjectTest {
  private static final NodeId N1 = NodeId.of("n1");

  private record Held(String lock) implements Fact {}

  /** Says of each lock who holds it, but fails for those without a name. */
  private record OneHolder() implements Invariant {
    @Override
    public String name() {
      return "one-holder";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Held.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {}

    @Override
    public Optional<FactAssertion> claim(Fact fact, NodeId node) {
      if (fact instanceof Held(String lock) && lock.isEmpty()) {
        throw new IllegalStateException("a lock without a name");
      }
      return Optional.of(new FactAssertion(fact.toString(), node.name()));
    }
  }

  @Test
  @DisplayName("a rule that fails to say what a fact is about leaves it out of the story")
  void failing() {
    assertThat(ViolationSubject.claim(new OneHolder(), new Held("l1"), N1)).isPresent();
    assertThat(ViolationSubject.claim(new OneHolder(), new Held(""), N1)).isEmpty();
  }
}
