package dev.faultline.network;

import static dev.faultline.fixtures.Faults.clog;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.loss;
import static dev.faultline.fixtures.Faults.oneWay;
import static dev.faultline.fixtures.Faults.partition;
import static dev.faultline.fixtures.Links.datagrams;
import static dev.faultline.fixtures.Links.tcp;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultHistory;
import dev.faultline.fault.FaultSpan;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.MessageClog;
import dev.faultline.fixtures.Testbed;
import dev.faultline.node.ContainerRuntime;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Cuts and clogs: what they hold, and what the network remembers of them. */
class BlockedLinksTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private static Effect clogOf(String type) {
    return new MessageClog(LinkEnd.of(ids("n1")), LinkEnd.of(ids("n2")), type);
  }

  @ParameterizedTest
  @CsvSource({"false, 15ms", "true, 100ms"})
  void aClogOfOneTypeHoldsThoseBehindItOnlyOnAFifoLink(boolean fifo, String behind) {
    Testbed bed = new Testbed(datagrams(fifo)).plan(fault("clog", 0, 100, clogOf("Integer"))).at(0);
    bed.send("n1", "n2", "before")
        .send("n1", "n2", 7)
        .send("n1", "n3", 8)
        .at(5)
        .send("n1", "n2", "behind");

    assertThat(bed.disconnected("n1", "n2")).isEmpty();
    assertThat(bed.log())
        .containsExactlyInAnyOrder(
            "10ms n2 hears before from n1",
            "10ms n3 hears 8 from n1",
            "100ms n2 hears 7 from n1",
            behind + " n2 hears behind from n1");
    assertThat(bed.trace()).startsWith("10ms #2 " + TraceListener.CLOGGED);
    assertThat(bed.idle()).isEmpty();
  }

  @Test
  void clogsOfTwoTypesDoNotReorderAFifoLink() {
    Testbed bed = new Testbed(datagrams(true));
    bed.plan(fault("a", 0, 50, clogOf("String")), fault("b", 0, 100, clogOf("Integer"))).at(0);

    assertThat(bed.send("n1", "n2", 7).send("n1", "n2", "behind").log())
        .containsExactly("100ms n2 hears 7 from n1", "100ms n2 hears behind from n1");
  }

  @Test
  void aClogOfOneTypeIsIdleWithoutSuchAMessageAndOverTcp() {
    Testbed plain = new Testbed().plan(fault("f", 0, 100, clogOf("Integer"))).at(0);
    Testbed connected = new Testbed(tcp()).plan(fault("f", 0, 100, clogOf("Integer"))).at(0);

    assertThat(plain.send("n1", "n2", "a").idle().get("f")).contains("no matching message");
    assertThat(connected.send("n1", "n2", 7).arrivals()).containsExactly("10ms n2");
    assertThat(connected.idle().get("f")).contains("TCP");
  }

  @Test
  void aLinkCountsAsBlockedInBothDirectionsUpToTheEndOfItsFault() {
    for (Effect effect : List.of(oneWay("n1", "n2"), clog("n1", "n2"))) {
      Testbed bed = new Testbed().plan(fault("f", 10, 10, effect));
      FaultHistory history = FaultHistory.of(bed.faults(), bed.network());

      assertThat(history.hasBlocked(N1, N2, 0)).isFalse();
      bed.at(15);
      assertThat(history.hasBlocked(N1, N2, 15 * MILLI)).isTrue();
      assertThat(history.spans()).extracting(FaultSpan::to).containsExactly(20 * MILLI);
      bed.at(30);
      assertThat(history.hasBlocked(N2, N1, 20 * MILLI)).isTrue();
      assertThat(history.hasBlocked(N1, N2, 20 * MILLI + 1)).isFalse();
      assertThat(history.hasBlocked(N1, NodeId.of("n3"), 0)).isFalse();
      assertThat(history.hasBlocked(N1, NodeId.of("n9"), 0)).isFalse();
      assertThat(bed.idle()).as("a query is no message").containsOnlyKeys("f");
    }
  }

  @Test
  void aClogOfOneTypeNeverCountsAsABlockedLink() {
    Testbed bed = new Testbed().plan(fault("f", 0, 10, clogOf("Integer")));

    assertThat(bed.at(5).network().wasBlocked(N1, N2, 0)).isFalse();
    assertThat(bed.at(15).network().wasBlocked(N1, N2, 0)).isFalse();
  }

  @Test
  void onlyAPartitionCutsANodeOffAndItDoesSoBothWays() {
    Testbed bed =
        new Testbed()
            .plan(fault("a", 0, oneWay("n1", "n2")), fault("b", 0, clog("n3", "n1")))
            .at(0);

    assertThat(ContainerRuntime.isCutOff(bed.context("n1"), N2)).isTrue();
    assertThat(ContainerRuntime.isCutOff(bed.context("n2"), N1)).isTrue();
    assertThat(ContainerRuntime.isCutOff(bed.context("n3"), N1)).isFalse();
  }

  @Test
  void keptLinksStayBlockedAfterTheirFaultsAndTheOthersAreReleased() {
    Testbed bed = new Testbed(datagrams(false));
    bed.plan(
        fault("clog", 0, 100, new Effect.Clog(LinkEnd.of(ids("n1")), LinkEnd.any())),
        fault(
            "cut",
            0,
            100,
            partition(new Cut.OneWay(LinkEnd.of(ids("n2")), LinkEnd.of(ids("n1", "n3"))))));
    bed.at(0).send("n1", "n2", "a").send("n1", "n3", "b");

    bed.at(50).network().keep((from, to) -> to.id().name().equals("n3"));
    bed.at(200)
        .send("n2", "n1", "c")
        .send("n2", "n3", "d")
        .at(300)
        .network()
        .keep((from, to) -> false);

    assertThat(bed.arrivals()).containsExactly("50ms n2", "210ms n1", "300ms n3");
    assertThat(bed.network().wasBlocked(N1, N2, 50 * MILLI)).isTrue();
    assertThat(bed.network().wasBlocked(N1, N2, 51 * MILLI)).isFalse();
  }

  @Test
  void transfersStallOnlyUnderACutAClogOrTotalLossAndLearnOfEachChange() {
    Testbed bed = new Testbed();
    Network network = bed.network();
    Optional<Share> none = Optional.empty();
    Effect lossBack =
        new Effect.Noise(
            LinkEnd.of(ids("n2")),
            LinkEnd.of(ids("n1")),
            Optional.empty(),
            Optional.of(Share.ALL),
            none,
            none,
            Optional.empty());
    network.onLinksChanged(() ->
        bed.note(
            network.carriesTransfers(bed.machine("n1"), bed.machine("n2")) ? "flows" : "stalls"));
    bed.plan(
        fault("cut", 10, 5, oneWay("n2", "n1")),
        fault("clog", 20, 5, clog("n1", "n2")),
        fault("all", 30, 5, loss(1)),
        fault("back", 40, 5, lossBack),
        fault("most", 50, 5, loss(0.99)));

    assertThat(bed.at(30).network().carriesTransfers(bed.machine("n1"), bed.machine("n1")))
        .isTrue();
    assertThat(bed.log())
        .containsExactly(
            "10ms stalls",
            "15ms flows",
            "20ms stalls",
            "25ms flows",
            "30ms stalls",
            "35ms flows",
            "40ms stalls",
            "45ms flows",
            "50ms flows",
            "55ms flows");
    assertThat(bed.idle()).containsOnlyKeys("most");
  }
}
