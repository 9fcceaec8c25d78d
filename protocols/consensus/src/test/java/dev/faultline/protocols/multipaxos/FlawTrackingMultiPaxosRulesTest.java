package dev.faultline.protocols.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.multipaxos.flawed.MultiPaxosFlaw;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FlawTrackingMultiPaxosRulesTest {
  private final Set<String> differing = new HashSet<>();
  private final MultiPaxosRules rules =
      new FlawTrackingMultiPaxosRules(
          KnownFlaw.variants(
              MultiPaxosRules.class, List.of(MultiPaxosFlaw.values()), differing::add));

  @Test
  void ignoresMessagesForAnotherDiskAndReportsTheFlawThatDoesNot() {
    assertThat(rules.isMeantFor(7, 7)).isTrue();
    assertThat(differing).isEmpty();

    assertThat(rules.isMeantFor(0, 7)).isFalse();
    assertThat(differing).containsExactly("P08");
  }

  @Test
  void fillsAGapAndReportsTheFlawThatSkipsIt() {
    TreeMap<Long, Acceptance> accepted =
        new TreeMap<>(Map.of(5L, new Acceptance(OneServer.FIRST, OneServer.A)));
    assertThat(rules.nextSlot(5, accepted)).isEqualTo(5);
    assertThat(differing).isEmpty();

    assertThat(rules.nextSlot(4, accepted)).isEqualTo(4);
    assertThat(differing).containsExactly("P07");
  }
}
