package dev.faultline.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NamedInvariantTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final FactAssertion CLAIM = new FactAssertion("entry 1", "term 2");
  private static final InvariantGroupSettings RAFT =
      InvariantGroupSettings.of("raft", (fact, node) -> Optional.of(CLAIM));

  private record Forbidden() implements Fact {}

  private record Unrelated() implements Fact {}

  private static final class Never extends NamedInvariant {
    Never(InvariantGroupSettings group) {
      super(group, "never", "It is forbidden.", List.of(Forbidden.class));
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      violated(verdicts, "by %s", node);
    }
  }

  private static final class Cause extends RootCauseInvariant {
    Cause() {
      super("cause", "", List.of(Forbidden.class));
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      violated(verdicts, ViolationMessage.of("caused"));
    }
  }

  @Test
  void aGroupGivesThePrefixAndWhetherAnInvariantMayBeIdle() {
    assertThat(new Never(RAFT))
        .extracting(Invariant::name, Invariant::reason, Invariant::mayBeIdle, Invariant::seesCause)
        .containsExactly("raft/never", "It is forbidden.", false, false);
    assertThat(new Never(RAFT.mayBeIdle()).mayBeIdle()).isTrue();
  }

  @Test
  void claimsCanBeLimitedToTheObservedFacts() {
    Invariant limited = new Never(RAFT.claimingOnlyObservedFacts());

    assertThat(new Never(RAFT).claim(new Unrelated(), N1)).contains(CLAIM);
    assertThat(limited.claim(new Unrelated(), N1)).isEmpty();
    assertThat(limited.claim(new Forbidden(), N1)).contains(CLAIM);
    assertThat(new Cause().claim(new Forbidden(), N1)).isEmpty();
  }

  @Test
  void aRootCauseInvariantMayBeIdle() {
    assertThat(new Cause())
        .extracting(Invariant::seesCause, Invariant::mayBeIdle)
        .containsExactly(true, true);
  }

  @Test
  void theCurrentFactIsTheDefaultEvidence() {
    InvariantRunner runner = new InvariantRunner(List.of(new Never(RAFT), new Cause()));
    runner.on(new Forbidden(), N1, 10, 1);

    List<Sighting> current = List.of(new Sighting(new Forbidden(), N1, 10, 1));
    assertThat(runner.violations())
        .extracting(Violation::message, Violation::evidence)
        .containsExactly(tuple("by n1", current), tuple("caused", current));
  }

  @Test
  void evidenceIsOrderedByEvent() {
    Sighting first = new Sighting(new Forbidden(), N1, 10, 1);
    Sighting second = new Sighting(new Unrelated(), N1, 10, 2);

    assertThat(NamedInvariant.inOrder(second, first)).containsExactly(first, second);
  }
}
