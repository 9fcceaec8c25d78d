package dev.faultline.protocols.mqtt.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.mqtt.ApplicationMessage;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttFact.Cause;
import dev.faultline.protocols.mqtt.MqttFact.Closed;
import dev.faultline.protocols.mqtt.MqttFact.Connected;
import dev.faultline.protocols.mqtt.MqttFact.Connecting;
import dev.faultline.protocols.mqtt.MqttFact.PublishCompleted;
import dev.faultline.protocols.mqtt.MqttFact.Published;
import dev.faultline.protocols.mqtt.MqttFact.Subscribed;
import dev.faultline.protocols.mqtt.MqttRules;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.trace.Crashed;
import dev.faultline.values.NodeId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricCollectorsTest {
  private static final NodeId BROKER = NodeId.of("b1");
  private static final NodeId DEVICE = NodeId.of("c1");
  private static final NodeId SUBSCRIBER = NodeId.of("s1");

  private static List<String> figures(MetricCollector meter) {
    return meter.measure(1000).values().stream()
        .map(value ->
            value
                .knownAmount()
                .map(amount ->
                    value.metric().key() + (value.isExact() ? " = " : " >= ") + amount.longValue())
                .orElse("unmeasured"))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"70, longestReconnect = 50", "170, longestReconnect >= 80"})
  void aReconnectCountsFromTheCrashToTheEndOfTheLoadAtMost(long back, String expected) {
    MetricCollector meter = new ConnectionMetricCollector(BROKER, 10, 100);
    meter.on(new Connecting(0), DEVICE, 0);
    meter.on(new Connected(BROKER, false, 0), DEVICE, 1);
    meter.on(new Crashed(), BROKER, 20);
    meter.on(new Closed(BROKER, Cause.KEEP_ALIVE, 0), DEVICE, 40);
    meter.on(new Connecting(0), DEVICE, 50);
    meter.on(new Connected(BROKER, true, 0), DEVICE, back);

    assertThat(figures(meter))
        .containsExactly("connectionsBroken = 1", "connectAttempts = 1", expected);
  }

  @Test
  void aMessageThatMayStillArriveMakesLossALowerBound() {
    MetricCollector meter =
        new DeliveryMetricCollector(
            new MqttSetup(MqttConfig.DEFAULT, new MqttRules(), BROKER, List.of(SUBSCRIBER)),
            0,
            100);
    ApplicationMessage message = new ApplicationMessage(1, "a");
    meter.on(new Subscribed(), SUBSCRIBER, 0);
    meter.on(new Published(message), DEVICE, 10);
    meter.on(new PublishCompleted(message), DEVICE, 20);

    assertThat(figures(meter)).contains("delivered = 0", "lost >= 0", "longestDelivery >= 90");
  }
}
