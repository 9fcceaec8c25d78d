package dev.faultline.protocols.kafka.controller;

import static dev.faultline.protocols.kafka.fixtures.Fixtures.B1;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B2;
import static dev.faultline.protocols.kafka.fixtures.Fixtures.B3;
import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.protocols.kafka.KafkaFact.BrokerSessionExpired;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.KafkaMessage;
import dev.faultline.protocols.kafka.rpc.Request.BrokerHeartbeat;
import dev.faultline.protocols.kafka.rpc.Request.RegisterBroker;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.BrokerHeartbeatResponse;
import dev.faultline.testkit.FakeContext;
import dev.faultline.trace.SilentDetection;
import dev.faultline.values.NodeId;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Follows KIP-631. */
class BrokerSessionsTest extends ControllerFixture {
  private static final Duration TIMEOUT = Duration.ofSeconds(9);
  private final FakeContext<KafkaMessage> context = new FakeContext<>("k1");
  private final BrokerSessions sessions =
      new BrokerSessions(context, TIMEOUT, machine().image(), machine()::execute);

  @Test
  void silentBrokerIsFencedUntilItsNextHeartbeat() {
    context.pass(TIMEOUT);
    sessions.fenceExpired(machine().image());
    heartbeat(B2, false);
    heartbeat(B3, false);
    context.pass(Duration.ofMillis(1));
    sessions.fenceExpired(machine().image());
    assertThat(context.facts()).containsExactly(new BrokerSessionExpired(B1));
    assertThat(registration(B1).isFenced()).isTrue();

    heartbeat(B1, false);
    assertThat(registration(B1).isActive()).isTrue();
  }

  @Test
  void newIncarnationWaitsForTheOldSessionToExpire() {
    RegisterBroker request = new RegisterBroker(1, 0, -1);
    assertThat(sessions.register(B1, request, machine().image()).error())
        .isEqualTo(ErrorCode.DUPLICATE_BROKER_REGISTRATION);

    context.pass(TIMEOUT.plusMillis(1));
    assertThat(sessions.register(B1, request, machine().image()).error()).isEqualTo(ErrorCode.NONE);
    assertThat(context.facts()).containsExactly(new SilentDetection(B1));
    assertThat(heartbeat(B1, false).error()).isEqualTo(ErrorCode.STALE_BROKER_EPOCH);
  }

  @Test
  void controlledShutdownWaitsUntilAllBrokersKnowTheNewLeaders() {
    heartbeat(B1, true);
    assertThat(state().leader()).contains(B2);

    heartbeat(B2, false);
    heartbeat(B1, true);
    assertThat(heartbeat(B1, true)).isEqualTo(new BrokerHeartbeatResponse(false));

    heartbeat(B3, false);
    heartbeat(B1, true);
    assertThat(heartbeat(B1, true)).isEqualTo(new BrokerHeartbeatResponse(true));
  }

  private Response heartbeat(NodeId broker, boolean wantsShutdown) {
    MetadataImage image = machine().image();
    return sessions.heartbeat(
        broker, new BrokerHeartbeat(0, image.version(), wantsShutdown), image);
  }
}
