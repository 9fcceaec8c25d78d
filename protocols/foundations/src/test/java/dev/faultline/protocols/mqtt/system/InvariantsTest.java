package dev.faultline.protocols.mqtt.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.CheckResult;
import dev.faultline.check.InvariantRunner;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.BackingOff;
import dev.faultline.protocols.mqtt.MqttFact.BrokerStarted;
import dev.faultline.protocols.mqtt.MqttFact.Cause;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Connecting;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.MqttFact.MessageDropped;
import dev.faultline.protocols.mqtt.MqttFact.PacketReceived;
import dev.faultline.protocols.mqtt.MqttFact.PacketSent;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.Published;
import dev.faultline.protocols.mqtt.MqttFact.Subscribed;
import dev.faultline.protocols.mqtt.MqttFact.SubscriptionRestored;
import dev.faultline.protocols.mqtt.Packet;
import dev.faultline.protocols.mqtt.Packet.PubAck;
import dev.faultline.protocols.mqtt.Packet.PubComp;
import dev.faultline.protocols.mqtt.Packet.PubRec;
import dev.faultline.protocols.mqtt.Packet.PubRel;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.Packet.SubAck;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InvariantsTest {
  private static final NodeId BROKER = NodeId.of("b1");
  private static final NodeId DEVICE = NodeId.of("c1");
  private static final NodeId SUBSCRIBER = NodeId.of("s1");
  private static final ApplicationMessage A = new ApplicationMessage(1, "a");
  private static final ApplicationMessage B = new ApplicationMessage(2, "b");
  private static final long SECOND = 1_000_000_000;
  private static final Fact RESUMED = new Connected(BROKER, true, 0);
  private static final Fact BROKEN = new Closed(BROKER, Cause.RESET, 0);

  /** One invariant of a system in which s1 has subscribed and c1 has published a and b. */
  private static final class Run {
    private final InvariantRunner invariantRunner;

    Run(String invariant, int qos, boolean cleanSession) {
      MqttConfig usual = MqttConfig.DEFAULT;
      MqttConfig config =
          new MqttConfig(
              qos,
              2,
              cleanSession,
              1,
              usual.keepAlive(),
              usual.connectTimeout(),
              usual.reconnectBackoff(),
              usual.jitter(),
              usual.handshakeTime(),
              usual.backlog(),
              usual.publishQueue(),
              usual.mosquitto());
      invariantRunner =
          new InvariantRunner(
              new MqttProtocol()
                      .deploy(config, List.of(SUBSCRIBER, BROKER), Optional.empty())
                      .invariants()
                      .stream()
                      .filter(each -> each.name().equals("mqtt/" + invariant))
                      .toList());
      at(SUBSCRIBER, new Subscribed()).at(DEVICE, new Published(A), new Published(B));
    }

    Run(String invariant, int qos) {
      this(invariant, qos, false);
    }

    Run at(NodeId node, Fact... facts) {
      Stream.of(facts).forEach(fact -> invariantRunner.on(fact, node, 0, 0));
      return this;
    }

    List<String> violations() {
      invariantRunner.atRest(0, 0);
      return invariantRunner.violations().stream().map(Violation::message).toList();
    }

    void finds(String text) {
      assertThat(violations()).singleElement().asString().contains(text);
    }

    void passes() {
      assertThat(violations()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"999, 1", "1000, 0"})
  void onlyAFullQueueMayDropAMessage(int length, int violations) {
    Run run =
        new Run("no-loss", 1)
            .at(BROKER, new MessageDropped(A, SUBSCRIBER, length))
            .at(DEVICE, new PublishCompleted(A));
    assertThat(run.violations()).hasSize(violations);
  }

  @ParameterizedTest
  @CsvSource({"false, 0", "true, 1"})
  void aLostSessionExcusesOnlyWhatTheBrokerDidNotRestore(boolean restores, int violations) {
    Run run =
        new Run("no-loss", 1)
            .at(BROKER, new BrokerStarted())
            .at(DEVICE, new PublishCompleted(A))
            .at(
                BROKER,
                new Crashed(),
                new Wiped(),
                new SubscriptionRestored(SUBSCRIBER, restores ? List.of(A) : List.of()));
    assertThat(run.violations()).hasSize(violations);
  }

  @Test
  void aNewSubscriptionCoversWhatIsSentAfterALostSession() {
    new Run("no-loss", 1)
        .at(BROKER, new BrokerStarted(), new Crashed(), new Wiped())
        .at(BROKER, new PacketSent(SUBSCRIBER, new SubAck()))
        .at(DEVICE, sent(new Publish(A, 1, 1, false)), new PublishCompleted(A))
        .finds("never got a");
  }

  private static Fact sent(Packet packet) {
    return new PacketSent(BROKER, packet);
  }

  private static Fact received(Packet packet) {
    return new PacketReceived(BROKER, packet, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "0, false, s2, 1",
    "0, false, c1, 0",
    "0, false, s1, 0",
    "1, false, s1, 1",
    "2, true, c1, 1",
    "2, true, s1, 0"
  })
  void aBrokenConnectionExcusesOnlyWhatTheLevelMayLose(
      int qos, boolean clean, String broken, int violations) {
    Run run =
        new Run("no-loss", qos, clean)
            .at(DEVICE, new PublishCompleted(A))
            .at(NodeId.of(broken), BROKEN)
            .at(SUBSCRIBER, new Subscribed());

    assertThat(run.violations())
        .hasSize(violations)
        .allMatch(each -> each.startsWith("s1 never got a"));
  }

  @Test
  void aMessageThatCompletesAfterAnEarlierCheckIsStillAwaited() {
    Run run = new Run("no-loss", 1);
    run.passes();
    run.at(DEVICE, new PublishCompleted(A)).finds("never got a");
  }

  @Test
  void anIncompletePublicationHidesNoLaterLoss() {
    new Run("no-loss", 1).at(DEVICE, new PublishCompleted(B)).finds("never got b");
  }

  @Test
  void aSubscriberMustReturn() {
    new Run("no-loss", 0).at(SUBSCRIBER, BROKEN).finds("did not connect");
  }

  @Test
  void aDuplicateNeedsAResendAtQosOneOrACrashBeforePubRec() {
    Fact copy = new Delivered(A, 1);
    new Run("no-duplicates", 1).at(SUBSCRIBER, copy, copy).finds("a twice");
    new Run("no-duplicates", 1)
        .at(DEVICE, sent(new Publish(A, 1, 1, true)))
        .at(SUBSCRIBER, copy, copy)
        .passes();
    new Run("no-duplicates", 2)
        .at(DEVICE, sent(new Publish(A, 2, 1, true)))
        .at(SUBSCRIBER, copy, copy)
        .finds("a twice");
    new Run("no-duplicates", 2).at(SUBSCRIBER, copy, new Crashed(), copy).passes();
    new Run("no-duplicates", 2)
        .at(SUBSCRIBER, copy, sent(new PubRec(1)), new Crashed(), copy)
        .finds("a twice");
  }

  @Test
  void firstCopiesAreInOrderAndUnaltered() {
    new Run("in-order", 1)
        .at(SUBSCRIBER, new Delivered(A, 1), new Delivered(B, 1), new Delivered(A, 1))
        .passes();
    new Run("in-order", 1)
        .at(SUBSCRIBER, new Delivered(B, 1), new Delivered(A, 1))
        .finds("a after b");
    new Run("in-order", 1)
        .at(SUBSCRIBER, new Delivered(new ApplicationMessage(1, "x"), 1))
        .finds("nobody published");
  }

  private static Run afterPublish(Fact... facts) {
    return new Run("packet-flow", 2)
        .at(DEVICE, RESUMED, sent(new Publish(A, 2, 1, false)))
        .at(DEVICE, facts);
  }

  @Test
  void packetsFollowTheDeliveryProtocol() {
    Fact resend = sent(new Publish(A, 2, 1, true));
    Fact pubRec = received(new PubRec(1));
    Fact pubRel = sent(new PubRel(1));
    afterPublish(
            RESUMED,
            resend,
            pubRec,
            pubRel,
            RESUMED,
            pubRel,
            received(new PubComp(1)),
            new PublishCompleted(A))
        .passes();
    afterPublish(resend).finds("PUBLISH again on the same connection");
    afterPublish(RESUMED, sent(new Publish(A, 2, 1, false))).finds("without DUP");
    afterPublish(pubRec, pubRel, RESUMED, resend).finds("after PUBREL");
    afterPublish(pubRec, pubRel, pubRel).finds("PUBREL again");
    afterPublish(pubRel).finds("before it had PUBREC");
    afterPublish(pubRec, new PublishCompleted(A)).finds("before it had received PUBACK or PUBCOMP");
    afterPublish(sent(new Publish(B, 2, 1, false))).finds("reused the packet identifier");
    afterPublish(sent(new Publish(B, 2, 2, false)))
        .finds("has more unacknowledged messages in flight than 'maxInflight' allows");
    afterPublish(sent(new Publish(B, 1, 2, false))).finds("QoS 1 instead of 2");
    afterPublish(sent(new PubAck(1))).finds("not the oldest one awaiting acknowledgement");
    afterPublish(new Connected(BROKER, false, 0)).finds("lost its persistent session");
    new Run("packet-flow", 1, true)
        .at(DEVICE, RESUMED)
        .finds("resumed an earlier session, although 'cleanSession' requires a new one");
  }

  @Test
  void noTimeoutEndsEarly() {
    new Run("timeouts", 1).at(BROKER, new Closed(DEVICE, Cause.KEEP_ALIVE, 90 * SECOND)).passes();
    new Run("timeouts", 1)
        .at(BROKER, new Closed(DEVICE, Cause.KEEP_ALIVE, 89 * SECOND))
        .finds("keep-alive timer of b1");
    new Run("timeouts", 1)
        .at(DEVICE, new Closed(BROKER, Cause.CONNECT_TIMEOUT, 29 * SECOND))
        .finds("connect timeout");
    new Run("timeouts", 1)
        .at(DEVICE, BROKEN, BROKEN, new Connecting(SECOND))
        .finds("only 1s, but it must last at least 2s");
  }

  @Test
  void noPacketPrecedesItsSync() {
    new Run("durable-first", 1)
        .at(BROKER, new Emitted<>(new PubAck(1), Optional.of(DEVICE), List.of("wal")))
        .finds("before its writes were synced");
  }

  @Test
  void theBackoffRestartsAtConnAck() {
    Fact doubled = new BackingOff(2 * SECOND);
    new Run("timeouts", 1).at(DEVICE, BROKEN, BROKEN, doubled).passes();
    new Run("timeouts", 1)
        .at(DEVICE, BROKEN, RESUMED, BROKEN, doubled)
        .finds("2s instead of at most 1s");
  }

  @Test
  void lossIsFoundAlthoughNothingWasEverDelivered() {
    Run run = new Run("no-loss", 1).at(DEVICE, new PublishCompleted(A));
    run.finds("never got a");
    assertThat(run.invariantRunner.results())
        .extracting(CheckResult::verdict)
        .containsExactly(Verdict.VIOLATION);
  }
}
