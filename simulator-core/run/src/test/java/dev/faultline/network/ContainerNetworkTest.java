package dev.faultline.network;

import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.latency;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Faults.pause;
import static dev.faultline.fixtures.Links.datagrams;
import static dev.faultline.fixtures.Links.link;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fixtures.Links;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Messages of pods, and their resets. api-1 and db-2 run on n1, and db-1 runs on n2. */
class ContainerNetworkTest {
  private record Syn() implements HandshakeMessage {}

  private static Testbed pods(NetworkSettings network) {
    return new Testbed(network)
        .services("api", "db")
        .pod("api-1", "n1")
        .pod("db-1", "n2")
        .pod("db-2", "n1");
  }

  private final Testbed bed = pods(datagrams(false));

  private static FaultAction kill(long at, String node) {
    return fault("kill", at, 1, new Effect.Kill(named(node)));
  }

  @Test
  void aHostReachesItsOwnPodsWithoutTheNetwork() {
    bed.plan(fault("cut", 0, partition(new Cut.Isolate(named("api-1"))))).at(0);
    bed.send("n1", "api-1", "a")
        .send("api-1", "n1", "b")
        .send("n2", "api-1", "c")
        .send("n1", "db-1", "d");

    assertThat(bed.arrivals()).containsExactly("0ms api-1", "0ms n1", "10ms db-1");
  }

  @Test
  void theEndOfAPodResetsOnlyThoseThatHaveSentToIt() {
    bed.plan(kill(50, "db-1")).send("api-1", "db-1", "a").send("db-1", "db-1", "own");

    assertThat(bed.log()).endsWith("10ms db-1 hears a from api-1", "60ms api-1 loses db-1");
  }

  @Test
  void theResetOfAPodFollowsItsLastMessage() {
    bed.plan(kill(50, "db-1"), fault("slow", 20, 1, latency(100))).send("api-1", "db-1", "a");

    assertThat(bed.at(20).send("db-1", "api-1", "b").log())
        .endsWith("120ms api-1 hears b from db-1", "120ms api-1 loses db-1");
  }

  @Test
  void aCloggedMessageOnAFifoLinkOutlivesItsKilledSender() {
    Testbed fifo =
        pods(datagrams(true))
            .plan(
                fault("clog", 0, 100, new Effect.Clog(LinkEnd.any(), LinkEnd.of(ids("n3")))),
                kill(50, "db-1"));
    fifo.at(0).send("db-1", "n3", "a").send("api-1", "n3", "b");

    assertThat(fifo.log()).endsWith("100ms n3 hears a from db-1", "100ms n3 hears b from api-1");
  }

  @Test
  void theKernelAnswersAHandshakeForAHungPod() {
    bed.plan(fault("hang", 0, 100, pause("db-1"))).at(0).send("api-1", "db-1", new Syn());

    assertThat(bed.log()).containsExactly("20ms api-1 is refused Syn[] by db-1");
    assertThat(bed.trace()).containsExactly("10ms #1 refused");
  }

  @Test
  void aProcessRecognizesTheCopyOfAMessageThatItHasHandled() {
    bed.plan(fault("copy", 0, message(new Effect.Fate.Duplicate(Duration.ZERO), "api", "db", 1)));
    bed.at(0).send("api-1", "db-1", "a").at(1).send("api-1", "db-1", "b");

    assertThat(bed.log())
        .containsExactly(
            "10ms db-1 hears a from api-1",
            "10ms db-1 hears a from api-1 again",
            "11ms db-1 hears b from api-1");
  }

  @Test
  void aLinkClassSelectsAPodByItsNameItsServiceOrItsHost() {
    for (String sender : List.of("db-1", "db", "n2")) {
      LinkClass near = new LinkClass(ids(sender), ids("n3"), LinkSettings.CALM);
      Testbed classes = pods(new NetworkSettings(link(false), List.of(near), true));

      assertThat(classes.send("db-1", "n3", "a").send("api-1", "n3", "b").log())
          .containsExactly("1ms n3 hears a from db-1", "10ms n3 hears b from api-1");
    }
  }

  @Test
  void podsShareTheBandwidthOfTheirHostExceptAmongThemselves() {
    Testbed limited =
        pods(
            new NetworkSettings(
                link(false),
                List.of(),
                true,
                Geography.NONE,
                Optional.empty(),
                List.of(),
                Links.NARROW,
                Optional.empty()));
    Stage.Parcel parcel = new Stage.Parcel(100);
    limited.send("api-1", "db-1", parcel).send("db-2", "n3", parcel).send("api-1", "db-2", parcel);

    assertThat(limited.arrivals()).containsExactly("10ms db-2", "110ms db-1", "210ms n3");
  }
}
