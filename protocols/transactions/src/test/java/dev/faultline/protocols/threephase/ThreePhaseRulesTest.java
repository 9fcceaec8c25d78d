package dev.faultline.protocols.threephase;

import static dev.faultline.protocols.threephase.Progress.ABORTED;
import static dev.faultline.protocols.threephase.Progress.COMMITTABLE;
import static dev.faultline.protocols.threephase.Progress.COMMITTED;
import static dev.faultline.protocols.threephase.Progress.UNCERTAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.threephase.ThreePhaseRules.End;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThreePhaseRulesTest {
  private final ThreePhaseRules rules = new ThreePhaseRules();

  @Test
  void terminationFollowsFromTheParticipantsStates() {
    assertThat(rules.terminate(List.of(UNCERTAIN, ABORTED, UNCERTAIN))).isEqualTo(End.ABORT);
    assertThat(rules.terminate(List.of(COMMITTABLE, COMMITTED))).isEqualTo(End.COMMIT);
    assertThat(rules.terminate(List.of(UNCERTAIN, UNCERTAIN))).isEqualTo(End.ABORT);
    assertThat(rules.terminate(List.of(UNCERTAIN, COMMITTABLE))).isEqualTo(End.PRE_COMMIT);
    assertThat(rules.terminate(List.of(COMMITTABLE, COMMITTABLE))).isEqualTo(End.COMMIT);
  }

  @Test
  void nobodyCommitsWhileOneWhoIsUpCouldBeUncertain() {
    List<String> all = List.of("n2", "n3");
    assertThat(rules.mayCommit(all, List.of("n2"), List.of())).isFalse();
    assertThat(rules.mayCommit(all, all, List.of())).isTrue();
    assertThat(rules.mayCommit(all, List.of("n2"), List.of("n3"))).isTrue();
  }

  @Test
  void nobodyCommitsWhatAllHaveForgotten() {
    assertThat(rules.mayCommit(List.of("n2"), List.of(), List.of("n2"))).isFalse();
  }
}
