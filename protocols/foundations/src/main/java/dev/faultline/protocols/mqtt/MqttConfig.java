package dev.faultline.protocols.mqtt;

import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Capacity;
import dev.faultline.values.DurationRange;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.Require;
import dev.faultline.values.Share;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The settings of the broker and of all its clients. */
@NotSimulated(MosquittoConfigKeys.ALL)
@NotSimulated(value = "max_queued_bytes memory_limit", see = "max_queued_messages")
@NotSimulated(value = "max_inflight_bytes", see = "max_inflight_messages")
@Alias(value = "max_queued_messages", of = "mosquitto.max_queued_messages")
@Alias(value = "max_inflight_messages", of = "mosquitto.max_inflight_messages")
@Alias(
    value = {"persistence", MosquittoConfig.FORMER_PERSISTENCE},
    of = "mosquitto.persistence")
@Alias(value = "autosave_interval", of = "mosquitto.autosave_interval")
@Alias(value = "autosave_on_changes", of = "mosquitto.autosave_on_changes")
@NotSimulated(value = "max_keepalive keepalive_interval", see = "keepAlive")
@NotSimulated(value = "max_qos maximum_qos", see = "qos")
@NotSimulated(value = "local_cleansession", see = "cleanSession")
@NotSimulated(value = "restart_timeout", see = "reconnectBackoff")
@UnknownKeyHint(
    keys = {"heartbeat", "failureTimeout"},
    advice =
        "set keepAlive; an idle client pings after it, and the broker disconnects a silent one after 1.5 times as long")
@UnknownKeyHint(
    keys = {"broker", "file"},
    advice = "set mosquitto to the broker's settings, or to the name of its mosquitto.conf")
@UnknownKeyHint(
    keys = "replicas",
    advice = "mqtt has one broker; system.nodes is the number of subscribers")
public record MqttConfig(
    @About("The QoS at which devices publish: 0, 1 or 2.") int qos,
    @About(
            "The maximum QoS of subscriptions: 0, 1 or 2. Messages are delivered at the lower of this and qos.")
        int subscriptionQos,
    @About(
            "Whether a session ends with its connection. Otherwise clients keep it on disk, and the broker as mosquitto.persistence says.")
        @Alias("clean_session")
        boolean cleanSession,
    @About(
            "How many messages of QoS 1 or 2 a sender may have unacknowledged in one session; 1 to 65535.")
        int maxInflight,
    @About(
            "The idle time after which a client pings; 100ms to 65535s. The broker disconnects it after 1.5 times this.")
        @PlainUnit("seconds")
        Duration keepAlive,
    @About("How long a client waits for CONNACK; 10ms to 24h.") @PlainUnit("seconds")
        Duration connectTimeout,
    @About(
            "The first and the longest wait before a client reconnects; 1ms to 24h. Each failed attempt doubles the wait.")
        @Alias("backoff")
        DurationRange reconnectBackoff,
    @About(
            "The largest share by which a wait before reconnecting is shortened at random; 100% is full jitter.")
        Share jitter,
    @About(
            "The broker's time to accept one connection, as for TLS and authentication; at most 24h. It accepts one at a time.")
        Duration handshakeTime,
    @About(
            "How many connections may wait for their handshake; 0 to 1000000. The broker refuses further ones.")
        int backlog,
    @About(
            "How many publications a device holds while it is disconnected or has maxInflight unacknowledged; further ones fail. By default unlimited, or 0 at QoS 0.")
        Optional<Capacity> publishQueue,
    @About("The settings of the broker with Mosquitto's keys, or the name of a mosquitto.conf.")
        MosquittoConfig mosquitto)
    implements RandomizableConfig {
  /** The largest packet identifier, and the longest keep-alive in seconds. */
  static final int MAX_16_BITS = 65_535;

  public static final MqttConfig DEFAULT =
      new MqttConfig(
          1,
          2,
          false,
          10,
          Duration.ofSeconds(60),
          Duration.ofSeconds(30),
          new DurationRange(Duration.ofSeconds(1), Duration.ofMinutes(2)),
          Share.NONE,
          Duration.ZERO,
          1024,
          Optional.empty(),
          MosquittoConfig.DEFAULT);

  public MqttConfig {
    requireLevel("qos", qos);
    requireLevel("subscriptionQos", subscriptionQos);
    Require.between("maxInflight", maxInflight, 1, MAX_16_BITS);
    if (keepAlive.isZero()) {
      throw new IllegalArgumentException(
          "keepAlive: expected 100ms to 65535s; it cannot be disabled, because an idle subscriber would never notice a broken connection");
    }
    if (keepAlive.toMillis() < 100 || keepAlive.compareTo(Duration.ofSeconds(MAX_16_BITS)) > 0) {
      throw new IllegalArgumentException(
          "keepAlive: expected 100ms to 65535s, got " + Durations.format(keepAlive));
    }
    Require.atLeast(Duration.ofMillis(10), "connectTimeout", connectTimeout);
    Require.atLeast(Duration.ofMillis(1), "reconnectBackoff", reconnectBackoff.min());
    Require.withinADay("reconnectBackoff", reconnectBackoff.max());
    Require.withinADay("handshakeTime", handshakeTime);
    Require.between("backlog", backlog, 0, 1_000_000);
  }

  private static void requireLevel(String setting, int level) {
    if (level < 0 || level > 2) {
      throw new IllegalArgumentException(
          setting
              + ": expected 0 (at most once), 1 (at least once) or 2 (exactly once), got "
              + level);
    }
  }

  /** Returns the QoS that the hop to the subscribers must have. */
  public int deliveryQos() {
    return Math.min(qos, subscriptionQos);
  }

  public MqttConfig withMosquitto(MosquittoConfig other) {
    return new MqttConfig(
        qos,
        subscriptionQos,
        cleanSession,
        maxInflight,
        keepAlive,
        connectTimeout,
        reconnectBackoff,
        jitter,
        handshakeTime,
        backlog,
        publishQueue,
        other);
  }

  /** Returns how many messages the broker may have unacknowledged for one subscriber. */
  public int brokerMaxInflight() {
    int stated = mosquitto.maxInflight().orElse(maxInflight);
    return stated == 0 ? MAX_16_BITS : stated;
  }

  /** Paho's clients fail a publication at QoS 0 while they are disconnected. */
  int maxPublishQueue() {
    return publishQueue.map(Capacity::most).orElse(qos == 0 ? 0 : Integer.MAX_VALUE);
  }

  @Override
  public Duration timeScale() {
    return keepAlive;
  }

  @Override
  public Duration maxServiceTime() {
    return Collections.min(List.of(keepAlive.dividedBy(1000), Duration.ofMillis(1)));
  }

  /** A message takes up to eight packets and as many syncs, and a session has no long history. */
  @Override
  public double runLengthShare() {
    return 0.25;
  }

  @Override
  public MqttConfig draw(List<NodeId> servers, SeededRandom random) {
    Duration scale = random.at("keepAlive").multipleOf(Duration.ofSeconds(1), 0.2, 2);
    Duration backoff = random.at("backoff").multipleOf(scale, 0.02, 0.5);
    return new MqttConfig(
        random.at("qos").pick(List.of(0, 1, 1, 2, 2, 2)),
        random.at("subscriptionQos").pick(List.of(0, 1, 1, 2, 2, 2, 2)),
        random.at("cleanSession").chance(0.25),
        random.at("maxInflight").pick(List.of(1, 2, 3, 10, 100, MAX_16_BITS)),
        scale,
        random.at("connectTimeout").multipleOf(scale, 0.7, 2),
        new DurationRange(backoff, random.at("maxBackoff").multipleOf(backoff, 1, 8)),
        new Share(random.at("jitter").pick(List.of(0.0, 0.2, 1.0))),
        random.at("handshakes").chance(0.5)
            ? random.at("handshakeTime").multipleOf(scale, 0.001, 0.01)
            : Duration.ZERO,
        random.at("backlog").pick(List.of(0, 2, 8, 1024)),
        random.at("limitsDevices").chance(0.25)
            ? Optional.of(
                random
                    .at("publishQueue")
                    .pick(List.of(new Capacity(0), new Capacity(3), Capacity.UNLIMITED)))
            : Optional.empty(),
        MosquittoConfig.draw(random.at("mosquitto")));
  }
}
