package dev.faultline.protocols.mqtt;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of {@code mqtt}. */
public final class MqttDiagnostics {
  public static final DiagnosticType FIRST_HOP =
      new DiagnosticType(
          "mqtt/first-hop",
          Kind.WEAK_EVIDENCE,
          "Messages were lost or delayed after the hop that latency and availability cover.");
  public static final DiagnosticType BEFORE_SUBSCRIPTION =
      new DiagnosticType(
          "mqtt/before-subscription",
          Kind.WEAK_EVIDENCE,
          "At least a tenth of the messages were published before the first subscription.");
  public static final DiagnosticType SUBSCRIPTION_RACE =
      new DiagnosticType(
          "mqtt/subscription-race",
          Kind.WEAK_EVIDENCE,
          "The broker lost its subscriptions, and only by chance no messages.");
  public static final DiagnosticType QUEUE_LIMIT =
      new DiagnosticType(
          "mqtt/queue-limit",
          Kind.EXPLANATION,
          "A full queue at the broker explains at least a tenth of the lost messages.");
  public static final DiagnosticType LOST_SESSIONS =
      new DiagnosticType(
          "mqtt/lost-sessions",
          Kind.EXPLANATION,
          "Sessions that the broker lost explain duplicates at QoS 2, or at least a tenth of the lost messages.");
  public static final DiagnosticType RESUBSCRIPTION =
      new DiagnosticType(
          "mqtt/resubscription",
          Kind.DIFFERENCE,
          "A subscriber subscribed again, which Paho leaves to the application.");
  public static final DiagnosticType CLIENT_SESSION =
      new DiagnosticType(
          "mqtt/client-session",
          Kind.DIFFERENCE,
          "A restarted client keeps a session that a real one may have only in memory.");
  public static final DiagnosticType PUBLISH_QUEUE =
      new DiagnosticType(
          "mqtt/publish-queue",
          Kind.DIFFERENCE,
          "A device queued publications that Paho's Java client would fail.");
  public static final DiagnosticType SLOW_SUBSCRIBER =
      new DiagnosticType(
          "mqtt/slow-subscriber",
          Kind.DIFFERENCE,
          "A subscriber at QoS 0 fell so far behind that Mosquitto would drop messages.");
  public static final DiagnosticType SAVE_TIME =
      new DiagnosticType(
          "mqtt/save-time",
          Kind.DIFFERENCE,
          "The broker saved so many queued messages that Mosquitto would stall.");
  public static final DiagnosticType QOS2_LATENCY =
      new DiagnosticType(
          "mqtt/qos2-latency",
          Kind.DIFFERENCE,
          "Devices are so distant that Mosquitto's later delivery at QoS 2 matters.");
  public static final DiagnosticType OPEN_FILES =
      new DiagnosticType(
          "mqtt/open-files",
          Kind.DIFFERENCE,
          "There are more clients than Mosquitto accepts by default on Linux.");

  private MqttDiagnostics() {}
}
