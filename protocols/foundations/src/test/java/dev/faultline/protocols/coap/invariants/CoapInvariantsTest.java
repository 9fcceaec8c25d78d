package dev.faultline.protocols.coap.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.protocols.coap.CoapConfig;
import dev.faultline.protocols.coap.CoapConfig.Deduplication;
import dev.faultline.protocols.coap.CoapFact.Acknowledged;
import dev.faultline.protocols.coap.CoapFact.DuplicateDetected;
import dev.faultline.protocols.coap.CoapFact.GaveUp;
import dev.faultline.protocols.coap.CoapFact.ReadingStored;
import dev.faultline.protocols.coap.CoapFact.ServerStarted;
import dev.faultline.protocols.coap.CoapFact.Transmitted;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoapInvariantsTest {
  private static final CoapConfig DEFAULT = CoapConfig.DEFAULT;
  private static final CoapConfig DURABLE =
      ConfigOverrides.with(DEFAULT, "deduplication", Deduplication.DURABLE);
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId C1 = NodeId.of("c1");
  private static final long SECOND = 1_000_000_000;
  private static final Fact FIRST = sent(9, 0, 2, 0);
  private static final Fact ACKNOWLEDGED = new Acknowledged(N1, 5, 9, 1);

  private static Fact sent(long token, int retransmission, int timeoutSeconds, int atSeconds) {
    return new Transmitted(
        N1, 5, token, retransmission, timeoutSeconds * SECOND, atSeconds * SECOND);
  }

  private static Fact stored(int reading, int atSeconds) {
    return new ReadingStored(C1, 5, 9, reading, atSeconds * SECOND);
  }

  private static InvariantHarness afterOneReading(Invariant invariant, Fact... then) {
    return new InvariantHarness(invariant)
        .sees("n1", new ServerStarted(0, 0), stored(1, 0))
        .sees("n1", then);
  }

  @Test
  void aSecondCopyIsAViolationWhileTheFirstMustBeCached() {
    String message =
        "n1 stored message 5 of c1 as reading 2, although it had already stored a copy of that request within EXCHANGE_LIFETIME";
    afterOneReading(new DuplicateDetectionInvariant(DEFAULT), stored(2, 246))
        .finds(message, stored(1, 0), stored(2, 246));
    afterOneReading(
            new DuplicateDetectionInvariant(DURABLE),
            new ServerStarted(1, 900 * SECOND),
            stored(2, 901))
        .finds(message, stored(1, 0), stored(2, 901));

    afterOneReading(new DuplicateDetectionInvariant(DEFAULT), stored(2, 247)).findsNothing();
    afterOneReading(new DuplicateDetectionInvariant(DEFAULT), new ServerStarted(1, 0), stored(2, 1))
        .findsNothing();
    afterOneReading(new DuplicateDetectionInvariant(DURABLE), new ServerStarted(0, 0), stored(1, 1))
        .findsNothing();
  }

  @ParameterizedTest
  @CsvSource({"c2, 5, 1", "c1, 6, 1", "c1, 5, 247"})
  void aDuplicateNeedsALiveEntryWithItsClientAndId(String client, int messageId, int atSeconds) {
    Fact copy = new DuplicateDetected(NodeId.of(client), messageId, 10, 1, atSeconds * SECOND);
    afterOneReading(new DuplicateDetectionInvariant(DEFAULT), copy)
        .finds(
            "n1 "
                + copy.describe()
                + ", although no unexpired entry of its deduplication cache should match it",
            copy);
  }

  @Test
  void anAcknowledgedRequestIsStoredAndStaysStored() {
    String learned = "c1 learned that n1 stored message 5 as reading 1, but ";
    Fact other = new Acknowledged(N1, 5, 10, 1);
    afterOneReading(new RequestOutcomeInvariant())
        .sees("c1", other)
        .finds(learned + "that reading is missing or from another request", other);
    afterOneReading(new RequestOutcomeInvariant())
        .sees("c1", ACKNOWLEDGED)
        .sees("n1", new ServerStarted(0, 0))
        .finds(learned + "the server lost it in a restart", ACKNOWLEDGED);
    afterOneReading(new RequestOutcomeInvariant(), new ServerStarted(0, 0)).findsNothing();
  }

  @Test
  void givingUpIsNoFailure() {
    Fact failed = new GaveUp(N1, 5, 9, false, 0);
    new InvariantHarness(new RequestOutcomeInvariant())
        .sees("c1", failed)
        .finds(
            "c1 gave up on message 5 to n1 and reported a definite outcome, although it cannot know whether the server stored the reading",
            failed);
  }

  private static Fact acknowledgement(int reading) {
    return new Emitted<>(new Acknowledgement(5, 9, reading), Optional.of(C1), List.of());
  }

  @Test
  void aDuplicateIsAcknowledgedAgain() {
    Fact copy = new DuplicateDetected(C1, 5, 9, 1, 0);
    afterOneReading(
            new DuplicateAckInvariant(),
            acknowledgement(1),
            copy,
            stored(2, 300),
            acknowledgement(2))
        .finds("n1 " + copy.describe() + ", but did not acknowledge it", copy);
  }

  private static void assertCongestion(String problem, Fact... facts) {
    Fact last = facts[facts.length - 1];
    new InvariantHarness(new CongestionControlInvariant(DEFAULT))
        .sees("c1", facts)
        .finds("c1 " + last.describe() + problem, last);
  }

  @Test
  void eachRuleOfCongestionControlIsChecked() {
    String range =
        " with an initial timeout that is not between ACK_TIMEOUT and ACK_TIMEOUT times ACK_RANDOM_FACTOR";
    assertCongestion(range, sent(9, 0, 1, 0));
    assertCongestion(range, sent(9, 0, 4, 0));
    assertCongestion(
        ", although it already had NSTART requests outstanding, which is the limit",
        FIRST,
        sent(10, 0, 2, 1));
    assertCongestion(
        " before the timeout of its previous transmission had expired", FIRST, sent(9, 1, 4, 1));
    assertCongestion(
        " without doubling its timeout and incrementing its counter", FIRST, sent(9, 1, 2, 2));
    assertCongestion(" beyond MAX_RETRANSMIT or MAX_TRANSMIT_SPAN", FIRST, sent(9, 1, 4, 46));
    assertCongestion(" after the exchange had ended", FIRST, ACKNOWLEDGED, sent(9, 1, 4, 2));
    assertCongestion(" before its last timeout", FIRST, new GaveUp(N1, 5, 9, true, 2 * SECOND));
    assertCongestion(
        ", although the first transmission of that request had a different message ID",
        FIRST,
        new Transmitted(N1, 6, 9, 1, 4 * SECOND, 2 * SECOND));
  }

  @Test
  void anIdReturnsOnlyAfterItsLifetimeOrARestart() {
    Fact early = sent(10, 0, 2, 246);
    new InvariantHarness(new MessageIdReuseInvariant(DEFAULT))
        .sees("c1", FIRST, early)
        .finds("c1 sent message 5 to n1, reusing the ID within EXCHANGE_LIFETIME", FIRST, early);
    new InvariantHarness(new MessageIdReuseInvariant(DEFAULT))
        .sees("c1", FIRST, sent(10, 0, 2, 247), new Crashed(), sent(11, 0, 2, 248))
        .findsNothing();
  }
}
