package dev.faultline.protocols.coap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.history.Outcome;
import dev.faultline.protocols.coap.CoapFact.Transmitted;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.protocols.coap.ReadingsWorkloadService.Created;
import dev.faultline.protocols.coap.ReadingsWorkloadService.Post;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class CoapClientTest {
  private static final NodeId SERVER = NodeId.of("n1");
  private static final CoapConfig DEFAULT = CoapConfig.DEFAULT;

  private final FakeContext<CoapMessage> context = new FakeContext<>("c1");
  private final List<Outcome<Created>> outcomes = new ArrayList<>();

  private CoapClient posting(CoapConfig config, int requests) {
    CoapClient client = new CoapClient(context, List.of(SERVER), config, new CoapRules(config));
    for (int i = 0; i < requests; i++) {
      client.invoke(new Post("k"), outcomes::add);
    }
    return client;
  }

  private List<Transmitted> sent() {
    return context.facts().stream()
        .filter(Transmitted.class::isInstance)
        .map(Transmitted.class::cast)
        .toList();
  }

  private void acknowledgeLast(CoapClient client) {
    Transmitted last = sent().getLast();
    client.receive(SERVER, new Acknowledgement(last.messageId(), last.token(), 7));
  }

  @Test
  void derivesTheTimesOfTheRfc() {
    assertThat(DEFAULT.maxTransmitSpan()).hasSeconds(45);
    assertThat(DEFAULT.maxTransmitWait()).hasSeconds(93);
    assertThat(DEFAULT.exchangeLifetime()).hasSeconds(247);
    assertThat(ConfigOverrides.with(DEFAULT, "maxLatency", Duration.ZERO).exchangeLifetime())
        .hasSeconds(93);
  }

  @Test
  void drawsTheFirstTimeoutFromTwoToThreeSeconds() {
    CoapRules rules = new CoapRules(DEFAULT);
    var drawn =
        LongStream.generate(() -> rules.initialTimeoutNanos(context.random()))
            .limit(1_000)
            .summaryStatistics();

    assertThat(drawn.getMin() / 1e9).isBetween(2.0, 2.01);
    assertThat(drawn.getMax() / 1e9).isBetween(2.99, 3.0);
  }

  @Test
  void doublesTheTimeoutAndGivesUpWithAnUnknownOutcome() {
    posting(DEFAULT, 1);
    long first = sent().getFirst().timeoutNanos();
    context.runFor(Duration.ofNanos(31 * first - 1));
    assertThat(outcomes).isEmpty();
    context.runFor(Duration.ofNanos(1));

    assertThat(sent())
        .map(Transmitted::nanoTime)
        .containsExactly(0L, first, 3 * first, 7 * first, 15 * first);
    assertThat(context.takeSent().stream().distinct()).hasSize(1);
    assertThat(outcomes).containsExactly(new Outcome.Unknown<>());
  }

  @Test
  void doesNotRetransmitAfterAPauseBeyondMaxTransmitSpan() {
    posting(DEFAULT, 1);
    context.pass(Duration.ofSeconds(46));
    context.timer("retransmission timeout").fire();

    assertThat(sent()).hasSize(1);
    assertThat(outcomes).containsExactly(new Outcome.Unknown<>());
  }

  @Test
  void queuesRequestsBeyondNstart() {
    CoapClient client = posting(ConfigOverrides.with(DEFAULT, "nstart", 2L), 4);
    assertThat(sent()).hasSize(2);
    acknowledgeLast(client);

    assertThat(sent()).hasSize(3);
    assertThat(outcomes).containsExactly(new Outcome.Ok<>(new Created(7)));
  }

  @Test
  void neverSendsARequestThatTimedOutInTheQueue() {
    CoapClient client = posting(DEFAULT, 1);
    client.invoke(new Post("k"), 1_000, outcomes::add);
    context.pass(Duration.ofNanos(1_000));
    acknowledgeLast(client);

    assertThat(sent()).hasSize(1);
  }

  @Test
  void needsServerMessageIdAndTokenToMatch() {
    CoapClient client = posting(DEFAULT, 1);
    Transmitted request = sent().getFirst();
    client.receive(NodeId.of("n2"), new Acknowledgement(request.messageId(), request.token(), 1));
    client.receive(SERVER, new Acknowledgement(request.messageId() + 1, request.token(), 1));
    client.receive(SERVER, new Acknowledgement(request.messageId(), request.token() + 1, 1));

    assertThat(outcomes).isEmpty();
  }

  @Test
  void reusesAnIdAfterExchangeLifetime() {
    CoapClient client = posting(ConfigOverrides.with(DEFAULT, "messageIdBits", 1L), 3);
    acknowledgeLast(client);
    acknowledgeLast(client);
    context.runFor(Duration.ofSeconds(248));

    assertThat(sent()).map(each -> each.nanoTime() / 1e9).containsExactly(0.0, 0.0, 247.0);
    assertThat(sent().getLast().messageId()).isEqualTo(sent().getFirst().messageId());
  }
}
