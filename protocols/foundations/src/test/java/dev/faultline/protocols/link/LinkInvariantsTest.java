package dev.faultline.protocols.link;

import dev.faultline.protocols.link.LinkConfig.Scheme;
import dev.faultline.protocols.link.LinkFact.EpochStarted;
import dev.faultline.protocols.link.LinkFact.FrameCorrupted;
import dev.faultline.protocols.link.LinkFact.FrameTimedOut;
import dev.faultline.protocols.link.LinkFact.FrameTransmitted;
import dev.faultline.protocols.link.LinkFact.MessageConfirmed;
import dev.faultline.protocols.link.LinkFact.MessageDelivered;
import dev.faultline.protocols.link.LinkFact.MessageSent;
import dev.faultline.protocols.link.LinkFact.SenderIdle;
import dev.faultline.protocols.link.invariants.ErrorDetectionInvariant;
import dev.faultline.protocols.link.invariants.ExactlyOnceInOrderInvariant;
import dev.faultline.protocols.link.invariants.TransmissionTimingInvariant;
import dev.faultline.protocols.link.invariants.UnambiguousSequenceNumberInvariant;
import dev.faultline.testkit.InvariantHarness;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkInvariantsTest {
  private static final Session SESSION = new Session(1, 1);
  private static final MessageSent A = new MessageSent(SESSION, 0, 0, "a");
  private static final MessageSent B = new MessageSent(SESSION, 1, 1, "b");
  private static final MessageConfirmed CONFIRMED = new MessageConfirmed(SESSION, 0);

  private static MessageDelivered delivered(long position, String text) {
    return new MessageDelivered(NodeId.of("c1"), SESSION, position, text);
  }

  private static InvariantHarness delivery(Fact... ofSender) {
    return new InvariantHarness(new ExactlyOnceInOrderInvariant()).sees("c1", ofSender);
  }

  private static InvariantHarness numbers(boolean ordered, Fact... ofSender) {
    return new InvariantHarness(
            new UnambiguousSequenceNumberInvariant(LinkTest.config(Scheme.GO_BACK_N, 1, ordered)))
        .sees("c1", ofSender);
  }

  @Test
  void exactlyOnceInOrder() {
    delivery(A, B).sees("n1", delivered(0, "a")).sees("c1", CONFIRMED).findsNothing();
    delivery(A, CONFIRMED).finds("c1 confirmed message 0, which was not delivered", A, CONFIRMED);
    delivery(A, B)
        .sees("n1", delivered(0, "b"))
        .finds("n1 delivered something other than what c1 sent as message 0", A, delivered(0, "b"));
    delivery(A)
        .sees("n1", delivered(0, "a"), delivered(1, "a"))
        .finds("n1 delivered more messages than c1 had sent", delivered(1, "a"));
    MessageSent again = new MessageSent(SESSION, 1, 0, "a");
    delivery(A, again)
        .sees("n1", delivered(0, "a"), delivered(1, "a"))
        .finds(
            "n1 delivered a message of c1 again, or after a later one", again, delivered(1, "a"));
  }

  @Test
  void findsAmbiguousSequenceNumbers() {
    numbers(true, A, CONFIRMED, B).findsNothing();
    numbers(true, A, B).finds("c1 has 2 frames outstanding, and the limit is 1", B);
    numbers(false, A, CONFIRMED, B)
        .finds(
            "c1 sent a frame that advances the receiver's window to a sequence number that a delayed old frame may still carry",
            B);
    EpochStarted epoch = new EpochStarted(1);
    numbers(true, epoch, epoch).finds("c1 reused epoch 1 after a restart", epoch);
  }

  @Test
  void findsAnAcceptedCorruptFrame() {
    new InvariantHarness(new ErrorDetectionInvariant())
        .sees("n1", new FrameCorrupted(2, true), new FrameCorrupted(2, false))
        .finds(
            "n1 accepted a corrupt frame, because its checksum matched",
            new FrameCorrupted(2, false));
  }

  @ParameterizedTest
  @CsvSource({
    "SELECTIVE_REPEAT, 2, 999999, before the previous frame had ended",
    "SELECTIVE_REPEAT, 1, 10999999, again before its timeout",
    "SELECTIVE_REPEAT, 0, 50000000, after it was confirmed",
    "GO_BACK_N, 3, 1000000, out of sequence"
  })
  void findsATransmissionAtTheWrongTime(Scheme scheme, long position, long nanos, String problem) {
    FrameTransmitted wrong = new FrameTransmitted(position, nanos);
    new InvariantHarness(new TransmissionTimingInvariant(LinkTest.config(scheme, 3, true)))
        .sees("c1", A, CONFIRMED, new FrameTransmitted(1, 0), wrong)
        .finds("c1 transmitted message " + position + " " + problem, wrong);
  }

  private static InvariantHarness afterOneFrame(Fact... then) {
    return new InvariantHarness(
            new TransmissionTimingInvariant(LinkTest.config(Scheme.GO_BACK_N, 3, true)))
        .sees("c1", A, new FrameTransmitted(0, 0))
        .sees("c1", then);
  }

  @Test
  void aTimeoutIsNeitherEarlyNorLate() {
    afterOneFrame(new SenderIdle(1, 9_999_999), new FrameTimedOut(0, 10_000_000)).findsNothing();
    Fact early = new FrameTimedOut(0, 9_999_999);
    afterOneFrame(early).finds("c1 timed out early on message 0", early);
    Fact late = new SenderIdle(1, 10_000_000);
    afterOneFrame(late)
        .finds("c1 plans to wait beyond the retransmission timeout of message 0", late);
  }
}
