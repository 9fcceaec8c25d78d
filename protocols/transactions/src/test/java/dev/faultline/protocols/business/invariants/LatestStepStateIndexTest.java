package dev.faultline.protocols.business.invariants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Sighting;
import dev.faultline.protocols.business.BusinessFact.OfService;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.Test;

class LatestStepStateIndexTest {
  private final LatestStepStateIndex index = new LatestStepStateIndex();

  private static Sighting seen(OfService report, long event) {
    return new Sighting(report, NodeId.of("n2"), event, event);
  }

  @Test
  void everyInvariantThatAddsAReportGetsTheSameAnswer() {
    OfService done = Reports.did(1, Reports.BILL, "open");
    OfService undone = Reports.undid(2, Reports.BILL, "open");
    index.add(done, seen(done, 1));
    Sighting first = seen(undone, 2);
    Sighting again = seen(undone, 3);
    for (int invariant = 0; invariant < 2; invariant++) {
      assertThat(index.add(undone, first)).isTrue();
      assertThat(index.replaced()).contains(seen(done, 1));
    }
    for (int invariant = 0; invariant < 2; invariant++) {
      assertThat(index.add(undone, again)).as("repeated after a restart").isFalse();
    }
  }

  @Test
  void anEqualReportInTheSameEventIsNotNew() {
    OfService done = Reports.did(1, Reports.BILL, "open");
    assertThat(index.add(done, seen(done, 1))).isTrue();
    assertThat(index.add(done, seen(done, 1))).isFalse();
  }
}
