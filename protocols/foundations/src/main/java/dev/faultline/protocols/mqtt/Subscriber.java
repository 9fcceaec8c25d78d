package dev.faultline.protocols.mqtt;

import dev.faultline.node.Context;
import dev.faultline.protocols.mqtt.MqttFact.Delivered;
import dev.faultline.protocols.mqtt.Packet.Publish;
import dev.faultline.protocols.mqtt.Packet.Subscribe;

/** A client that subscribes to all messages. */
public final class Subscriber extends MqttClient {
  public Subscriber(Context<MqttMessage> context, MqttSetup setup) {
    super(context, setup);
  }

  /** A resumed session lacks the subscription if its last connection broke before SUBSCRIBE. */
  @Override
  void connected() {
    session.send(new Subscribe(config.subscriptionQos()));
  }

  @Override
  public void accept(Publish publish) {
    context.report(new Delivered(publish.message(), publish.packetId()));
  }
}
