package dev.faultline.fault;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fixtures.Testbed;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConnectionResetTest {
  private final Testbed bed = new Testbed();

  /** Returns whether the response is replaced by a reset. */
  private boolean respond(long time, String requester, String responder, int port) {
    return bed.at(time)
        .network()
        .responseRules()
        .resets(bed.machine(responder), port, NodeId.of(requester), "response");
  }

  @Test
  void onlyTheNextResponseOnAMatchingConnectionIsLostAndThatEndsTheFault() {
    bed.plan(fault("f", 10, new ConnectionReset(ids("n1"), ids("n2"), Optional.of(80))));

    assertThat(
            List.of(
                respond(9, "n1", "n2", 80),
                respond(11, "n2", "n1", 80),
                respond(12, "n1", "n3", 80),
                respond(13, "n1", "n2", 81)))
        .containsOnly(false);
    assertThat(respond(20, "n1", "n2", 80)).isTrue();
    assertThat(
            bed.network()
                .responseRules()
                .resets(bed.machine("n2"), 80, NodeId.of("n1"), "at the same instant"))
        .isFalse();
    assertThat(bed.trace()).containsExactly("20ms #1 reset");
    assertThat(bed.injected()).containsExactly("f reset n1 → n2:80 10..20");
    assertThat(bed.idle()).isEmpty();
  }

  @Test
  void aResetWithoutKeysSaysWhatItHitAndWaitsNoLongerThanItLasts() {
    Effect any = new ConnectionReset(List.of(), List.of(), Optional.empty());
    bed.plan(fault("hit", 0, 10, any), fault("missed", 0, 10, any));

    assertThat(respond(5, "n3", "n1", 443)).isTrue();
    assertThat(respond(10, "n3", "n1", 443)).isFalse();
    assertThat(bed.injected().getFirst()).endsWith("n3 → n1:443 0..5");
    assertThat(bed.idle()).containsOnlyKeys("missed");
  }
}
