package dev.faultline.protocols.link;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.link.LinkConfig.Scheme;
import dev.faultline.protocols.link.LinkFact.FrameLate;
import dev.faultline.protocols.link.LinkFact.FrameTimedOut;
import dev.faultline.protocols.link.LinkFact.MessageConfirmed;
import dev.faultline.protocols.link.LinkFact.MessageDelivered;
import dev.faultline.protocols.link.LinkFact.MessageSent;
import dev.faultline.protocols.link.LinkMessage.Ack;
import dev.faultline.protocols.link.LinkMessage.Data;
import dev.faultline.protocols.link.system.LinkProtocol;
import dev.faultline.simulation.Deployment;
import dev.faultline.testkit.SteppedSimulationFixture;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinkTest {
  static LinkConfig config(Scheme scheme, int bits, boolean ordered) {
    return new LinkConfig(
        scheme,
        bits,
        Optional.empty(),
        Duration.ofMillis(1),
        Duration.ofMillis(10),
        ordered,
        Duration.ofMillis(100),
        LinkConfig.ChecksumKind.CRC32C,
        251,
        2,
        Optional.empty());
  }

  private static final class Script extends SteppedSimulationFixture<Script> {
    private final LinkConfig config;

    Script(Scheme scheme, int bits, boolean ordered) {
      super(LinkWorkloadService.NAME, 1);
      this.config = config(scheme, bits, ordered);
    }

    @Override
    protected Deployment<?> system() {
      return new LinkProtocol().deploy(config, servers(), Optional.empty());
    }

    Script send(double millis, String... texts) {
      Stream.of(texts).forEach(text -> at(millis, "c1", new LinkWorkloadService.Send(text)));
      return this;
    }

    void delivers(String... texts) {
      runUntil(1000);
      assertThat(facts(MessageDelivered.class)).map(MessageDelivered::text).containsExactly(texts);
      assertThat(violated()).isEmpty();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aLostAcknowledgementCausesNoSecondDelivery(Scheme scheme) {
    Script link = new Script(scheme, 3, true).send(5, "a").begin().lose(Ack.class, "n1", "c1");
    link.delivers("a");
    assertThat(link.sent()).containsEntry("Data", 2L);
    assertThat(link.times(FrameTimedOut.class)).containsExactly(16_000_000L);
  }

  @ParameterizedTest
  @CsvSource({"true, 8", "false, 228"})
  void anAlternatingBitWaitsOnlyIfFramesCanBeReordered(boolean ordered, long millis) {
    Script link = new Script(Scheme.STOP_AND_WAIT, 1, ordered).send(5, "a", "b").begin();
    link.delivers("a", "b");
    assertThat(link.times(MessageSent.class).getLast()).isEqualTo(millis * 1_000_000);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSlowFrameDelaysLaterOnesOrExpires(boolean ordered) {
    Script link = new Script(Scheme.STOP_AND_WAIT, 1, ordered).send(5, "a", "b").begin();
    link.delay(500, Data.class, "c1", "n1").delivers("a", "b");
    assertThat(link.facts(FrameLate.class)).hasSize(ordered ? 0 : 1);
  }

  @Test
  void aRestartOfTheReceiverLeavesOutstandingMessagesInDoubt() {
    Script link = new Script(Scheme.GO_BACK_N, 3, false).send(5, "a").send(50, "b").begin();
    link.lose(Ack.class, "n1", "c1").runUntil(10).crash("n1").restart("n1").delivers("a", "b");
    assertThat(link.history().getFirst().outcome()).isInstanceOf(Outcome.Unknown.class);
    assertThat(link.facts(MessageConfirmed.class))
        .containsExactly(new MessageConfirmed(new Session(1, 2), 0));
  }

  @Test
  void framesOfAnEarlierEpochAreIgnored() {
    Script link = new Script(Scheme.STOP_AND_WAIT, 3, false).send(5, "a").send(20, "b").begin();
    link.delay(50, Data.class, "c1", "n1").runUntil(10).crash("c1").restart("c1").delivers("b");
    assertThat(link.sent()).containsEntry("Ack", 1L);
  }

  @ParameterizedTest
  @CsvSource({"STOP_AND_WAIT, 1, 1", "GO_BACK_N, 7, 7", "SELECTIVE_REPEAT, 4, 1"})
  void aSchemeDecidesTheWindowAndWhatIsRetransmitted(Scheme scheme, int size, int repeated) {
    SendWindow<String> window = new SendWindow<>(config(scheme, 3, true), new SlidingWindowRules());
    while (window.nanosUntilOpen(0) == 0) {
      window.transmitted(window.add("a"), 0);
    }
    assertThat(window.size()).isEqualTo(size);
    window.timeOut();
    for (int position = 0; position < repeated; position++) {
      assertThat(Objects.requireNonNull(window.nextRetransmission()).position).isEqualTo(position);
    }
    assertThat(window.nextRetransmission()).isNull();
    window.acknowledge(size - 1);
    assertThat(window.slide(0) != null)
        .as("cumulative")
        .isEqualTo(scheme != Scheme.SELECTIVE_REPEAT);
  }
}
