package dev.faultline.protocols.coap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.coap.CoapConfig.Deduplication;
import dev.faultline.protocols.coap.CoapMessage.Acknowledgement;
import dev.faultline.protocols.coap.CoapMessage.Confirmable;
import dev.faultline.testkit.ConfigOverrides;
import dev.faultline.testkit.FakeContext;
import dev.faultline.values.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoapServerTest {
  private final FakeContext<CoapMessage> context = new FakeContext<>("n1");

  private CoapServer started(Deduplication deduplication) {
    CoapConfig config = ConfigOverrides.with(CoapConfig.DEFAULT, "deduplication", deduplication);
    CoapServer server = new CoapServer(context, config, new CoapRules(config));
    server.start();
    return server;
  }

  /** Delivers a request, and returns the reading of its acknowledgement. */
  private int post(CoapServer server, String client, int messageId) {
    server.receive(NodeId.of(client), new Confirmable(messageId, 1));
    context.fakeDisk().completeSyncs();
    return ((Acknowledgement) context.takeSent().getFirst().message()).reading();
  }

  @Test
  void acknowledgesEveryCopyOnceTheReadingIsDurable() {
    CoapServer server = started(Deduplication.VOLATILE);
    server.receive(NodeId.of("c1"), new Confirmable(5, 9));
    server.receive(NodeId.of("c1"), new Confirmable(5, 9));
    assertThat(context.takeSent()).isEmpty();
    context.fakeDisk().completeSyncs();

    assertThat(context.takeSent())
        .map(FakeContext.Sent::message)
        .containsExactly(new Acknowledgement(5, 9, 1), new Acknowledgement(5, 9, 1));
  }

  @Test
  void remembersClientAndIdForExchangeLifetime() {
    CoapServer server = started(Deduplication.VOLATILE);
    post(server, "c1", 5);
    assertThat(post(server, "c2", 5)).isEqualTo(2);
    context.pass(Duration.ofSeconds(247).minusNanos(1));
    assertThat(post(server, "c1", 5)).isEqualTo(1);
    context.pass(Duration.ofNanos(1));
    assertThat(post(server, "c1", 5)).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"VOLATILE, 2", "DURABLE, 1"})
  void onlyADurableCacheSurvivesARestart(Deduplication deduplication, int reading) {
    post(started(deduplication), "c1", 5);

    assertThat(post(started(deduplication), "c1", 5)).isEqualTo(reading);
  }

  @Test
  void aRestartRestoresNoEvictedEntry() {
    CoapServer server = started(Deduplication.DURABLE);
    post(server, "c1", 5);
    context.pass(Duration.ofSeconds(247));
    post(server, "c1", 6);

    assertThat(post(started(Deduplication.DURABLE), "c1", 5)).isEqualTo(3);
  }

  @Test
  void anIdFromBeforeARestartGetsAFullLifetime() {
    post(started(Deduplication.VOLATILE), "c1", 5);
    CoapServer restarted = started(Deduplication.VOLATILE);
    context.pass(Duration.ofSeconds(246));
    post(restarted, "c1", 5);
    context.pass(Duration.ofSeconds(246));

    assertThat(post(restarted, "c1", 5)).isEqualTo(2);
  }
}
