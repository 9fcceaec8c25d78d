package dev.faultline.network;

import static dev.faultline.fixtures.Faults.crash;
import static dev.faultline.fixtures.Faults.fault;
import static dev.faultline.fixtures.Faults.ids;
import static dev.faultline.fixtures.Faults.message;
import static dev.faultline.fixtures.Faults.named;
import static dev.faultline.fixtures.Links.datagrams;
import static dev.faultline.fixtures.Links.link;
import static dev.faultline.fixtures.Links.tcp;
import static dev.faultline.fixtures.Testbed.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Effect;
import dev.faultline.fault.LinkEnd;
import dev.faultline.fixtures.Links;
import dev.faultline.fixtures.Stage;
import dev.faultline.fixtures.Testbed;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the network does with special kinds of messages, and what it reports of them. */
class MessageDeliveryTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId SESSION = NodeId.of("c1").session(2);

  private record Frame(boolean isValid) implements CorruptibleMessage {
    @Override
    public Object corrupted() {
      return new Frame(false);
    }
  }

  private record Json(String typeName) implements NamedMessage {
    @Override
    public Map<String, Object> fields() {
      return Map.of();
    }
  }

  @Test
  void aMessageWithItsOwnChecksumArrivesCorruptedAndOthersAreDropped() {
    Testbed bed =
        new Testbed().plan(fault("f", 0, message(new Effect.Fate.Corrupt(), "n1", "n2", 2))).at(0);
    bed.send("n1", "n2", new Frame(true)).send("n1", "n2", "a");

    assertThat(bed.log()).containsExactly("1ms n2 hears " + new Frame(false) + " from n1");
    assertThat(bed.trace()).containsExactly("1ms #2 corrupt");
  }

  @Test
  void onlyAnIntactMessageToAMachineWithPowerIsRefused() {
    Testbed bed =
        new Testbed()
            .plan(
                fault("kill", 0, new Effect.Kill(named("n2"))),
                fault("crash", 0, crash("n3")),
                fault("corrupt", 0, message(new Effect.Fate.Corrupt(), "n1", "n2", 1)));
    bed.at(5).send("n1", "n2", "a").send("n1", "n2", "b").send("n1", "n3", "c");

    assertThat(bed.log()).containsExactly("1ms n1 loses n2", "7ms n1 is refused b by n2");
    assertThat(bed.trace()).containsExactly("6ms #1 refused", "6ms #2 refused", "6ms #3 down");
  }

  @Test
  void theReceiverSeesTheSessionThatSentAMessage() {
    for (NetworkSettings settings : List.of(datagrams(false), datagrams(true), tcp())) {
      Testbed bed = new Testbed(settings).clients("c1");
      bed.network().sendAs(bed.machine("c1"), SESSION, N2, "a");

      assertThat(bed.send("c1", "n2", "b").log())
          .containsExactly("10ms n2 hears a from " + SESSION, "10ms n2 hears b from c1");
    }
  }

  @Test
  void everyMessageIsCountedOnceWhateverItsFate() {
    Testbed bed = new Testbed().clients("c1");
    List<String> seen = new ArrayList<>();
    bed.network().observeSends((message, time) -> seen.add(message + " at " + time / MILLI));

    bed.at(3)
        .send("n1", "n1", "own")
        .send("n1", "n9", "unknown")
        .handle("n1", context -> context.send(SESSION, "session"));

    assertThat(seen).containsExactly("own at 3", "unknown at 3", "session at 3");
    assertThat(bed.network().sent()).isEqualTo(3);
    assertThat(bed.trace()).containsExactly("3ms #2 unknown");
  }

  @Test
  void faultsAndDelaysMatchANamedMessageByItsName() {
    MessageDelay used = new MessageDelay(List.of("read", "cas"), link(false).latency());
    MessageDelay unused = new MessageDelay(List.of("echo"), link(false).latency());
    Testbed bed =
        new Testbed(
            new NetworkSettings(
                LinkSettings.CALM,
                List.of(),
                true,
                Geography.NONE,
                Optional.empty(),
                List.of(used, unused),
                Optional.empty(),
                Optional.empty()));
    bed.plan(
        fault(
            "f",
            0,
            new Effect.MessageFault(
                new Effect.Fate.Delay(Duration.ofMillis(50)),
                LinkEnd.any(),
                LinkEnd.any(),
                Optional.of("write"),
                9)));
    bed.at(5).send("n1", "n2", new Json("read")).send("n1", "n3", new Json("write"));

    assertThat(bed.arrivals()).containsExactly("16ms n2", "56ms n3");
    assertThat(bed.trace()).containsExactly("5ms #2 " + TraceListener.DELAYED);
    assertThat(bed.network().idleDelays()).contains(new IdleDelays(List.of(unused)));
  }

  @Test
  void aCopyFollowsItsOriginalFromTheTimeAtWhichItLeftTheQueue() {
    LinkSettings copying =
        new LinkSettings(
            link(false).latency(),
            Share.NONE,
            Share.ALL,
            Share.NONE,
            Optional.empty(),
            false,
            Links.NARROW);
    Testbed bed =
        new Testbed(NetworkSettings.of(copying)).at(5).send("n1", "n2", new Stage.Parcel(100));

    assertThat(bed.arrivals()).containsExactly("115ms n2", "115ms n2");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void heldMessagesWaitUntilTheyAreDeliveredOrDropped(boolean fifo) {
    Testbed bed = new Testbed(datagrams(fifo));
    HeldMessages held = bed.network().holdMessages();
    bed.send("n1", "n2", "a")
        .send("n1", "n2", 7)
        .send("n1", "n2", "b")
        .send("n1", "n3", "c")
        .at(50);
    List<HeldMessages.Held> all = held.all();

    held.deliver(all.get(1));

    assertThat(all).extracting(HeldMessages.Held::content).containsExactly("a", 7, "b", "c");
    assertThat(all).extracting(held::isOvertaken).containsExactly(fifo, false, false, false);
    assertThat(held.of(N1, N2, "String")).containsExactly(all.get(0), all.get(2));

    held.remove(all.get(1));
    held.drop(all.get(2));

    assertThat(held.all()).containsExactly(all.get(0), all.get(3));
    assertThat(bed.log()).containsExactly("50ms n2 hears 7 from n1");
    assertThat(bed.trace()).containsExactly("50ms #3 dropped");
  }

  @Test
  void aLinkClassAloneCanBeFifoAndLoseItsMessagesInACrash() {
    LinkClass fifo = new LinkClass(ids("n1"), List.of(), link(true));
    Testbed bed = new Testbed(new NetworkSettings(link(false), List.of(fifo), true));
    bed.plan(fault("crash", 1, 1, crash("n1", "n2", "n3")))
        .send("n1", "n2", "a")
        .send("n3", "n2", "b");

    assertThat(bed.log()).containsExactly("10ms n2 hears b from n3");
  }

  @Test
  void aSessionIsOnTheMachineOfItsClient() {
    Testbed bed = new Testbed().clients("c1");

    assertThat(bed.network().endpoint(SESSION)).isSameAs(bed.machine("c1"));
  }
}
