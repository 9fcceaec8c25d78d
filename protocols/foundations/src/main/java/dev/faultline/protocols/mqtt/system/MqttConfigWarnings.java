package dev.faultline.protocols.mqtt.system;

import static dev.faultline.protocols.mqtt.MqttDiagnostics.CLIENT_SESSION;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.OPEN_FILES;
import static dev.faultline.protocols.mqtt.MqttDiagnostics.QOS2_LATENCY;
import static dev.faultline.simulation.ConfigProblem.warningIf;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.fault.Effect;
import dev.faultline.network.RoundTrips;
import dev.faultline.protocols.mqtt.MosquittoConfig;
import dev.faultline.protocols.mqtt.MosquittoConfig.Persistence;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.PlannedFault;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.precheck.FaultTargetMatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the settings without effect, and where Mosquitto or Paho would do worse. */
final class MqttConfigWarnings {
  private static final String BROKER = "mosquitto";
  static final String PERSISTENCE = BROKER + ".persistence";

  /** Linux's default limit, which each connection counts against. */
  private static final int USUAL_OPEN_FILES = 1024;

  /** Below this, a real delivery varies by more than a round trip, as with Nagle's algorithm. */
  private static final Duration NOTABLE_ROUND_TRIP = Duration.ofMillis(40);

  private MqttConfigWarnings() {}

  static List<InactiveSetting> inactiveSettings(MqttConfig config, RunSettings run) {
    boolean resends = !config.cleanSession();
    return Stream.of(
            InactiveSetting.unless(
                config.qos() > 0, "a qos above 0", "subscriptionQos", "maxInflight"),
            InactiveSetting.unless(
                config.handshakeTime().isPositive(), "a handshakeTime above 0s", "backlog"),
            InactiveSetting.unless(
                resends && config.qos() == 2, "qos: 2 and cleanSession: false", "Q01"),
            InactiveSetting.unless(
                resends && (config.qos() == 1 || config.deliveryQos() == 1),
                "a hop at QoS 1 and cleanSession: false",
                "Q02"),
            inactiveAtBroker(config))
        .flatMap(Function.identity())
        .toList();
  }

  private static Stream<InactiveSetting> inactiveAtBroker(MqttConfig config) {
    return Stream.of(
            InactiveSetting.unless(
                config.deliveryQos() > 0,
                "a qos and a subscriptionQos above 0 here, although Mosquitto 2.0.16 and later also drops messages of QoS 0 for a slow subscriber",
                BROKER + "." + MosquittoConfig.MAX_QUEUED),
            InactiveSetting.unless(
                config.deliveryQos() > 0,
                "a qos and a subscriptionQos above 0",
                BROKER + "." + MosquittoConfig.MAX_INFLIGHT),
            InactiveSetting.unless(
                !config.cleanSession() || config.mosquitto().persistence() == Persistence.OFF,
                "cleanSession: false",
                PERSISTENCE),
            InactiveSetting.unless(
                !config.cleanSession() && config.mosquitto().persistence() == Persistence.PERIODIC,
                "persistence: true and cleanSession: false",
                BROKER + "." + MosquittoConfig.AUTOSAVE_INTERVAL,
                BROKER + "." + MosquittoConfig.AUTOSAVE_ON_CHANGES))
        .flatMap(Function.identity());
  }

  static List<ConfigProblem> unsuitableDefaults(MqttConfig config, RunSettings run) {
    if (config.cleanSession() || config.qos() == 0) {
      return List.of();
    }
    PlannedFaults faults = PlannedFaults.of(run);
    List<ConfigProblem> misfits = new ArrayList<>();
    if (!faults.isEmpty() || (run.network().isLossy() && run.network().tcp().isEmpty())) {
      misfits.add(
          new ConfigProblem(
              "cleanSession",
              "it is false here, but true by default in Paho's and Mosquitto's clients, which then lose messages when a connection breaks; state the value that yours use",
              false));
    }
    if (config.mosquitto().persistence() == Persistence.SYNC && mayRestartBroker(run)) {
      misfits.add(
          new ConfigProblem(
              PERSISTENCE,
              "this broker syncs before it acknowledges, but a restart of Mosquitto loses all sessions by default (false), and a crash those since its last save (true); state false, true or sync",
              false));
    }
    return misfits;
  }

  static Stream<ConfigProblem> missingTcp(RunSettings run) {
    boolean mayLosePackets = run.network().isLossy() || !PlannedFaults.of(run).isEmpty();
    return warningIf(
        mayLosePackets && run.network().tcp().isEmpty(),
        "network.tcp",
        "not set, so nothing retransmits a lost packet, and its connection breaks or stalls until the keep-alive expires; set it to true");
  }

  /** Returns the differences from Mosquitto and Paho that a scenario depends on. */
  static List<Diagnostic> differences(MqttConfig config, RunSettings run) {
    boolean persists = !config.cleanSession();
    List<Diagnostic> found = new ArrayList<>();
    if (persists && config.qos() > 0 && restarts(FaultTargetMatcher.ofClients(run), run)) {
      found.add(
          CLIENT_SESSION
              .of(
                  "a restarted device resends its unacknowledged messages from disk; a client that keeps its session in memory, such as Paho's for Python, loses them")
              .withSubject("devices"));
    }
    if (persists
        && config.deliveryQos() == 2
        && restarts(FaultTargetMatcher.of(run, MqttProtocol.SUBSCRIBERS), run)) {
      found.add(
          CLIENT_SESSION
              .of(
                  "a restarted subscriber has its session on disk; Paho's client for Python loses the messages of QoS 2 that await PUBREL")
              .withSubject("subscribers"));
    }
    if (config.qos() == 2 && hasDistantDevices(run)) {
      found.add(
          QOS2_LATENCY.of(
              "a message of QoS 2 is passed on at PUBLISH; Mosquitto and Paho wait for PUBREL, so delivery takes a round trip longer on each hop"));
    }
    if (run.clients().size() + MqttProtocol.SUBSCRIBERS.among(run.nodes()).size()
        >= USUAL_OPEN_FILES) {
      found.add(
          OPEN_FILES.of(
              "Mosquitto accepts only about 1 000 clients unless its limit of open files (ulimit -n) is raised"));
    }
    return found;
  }

  private static boolean hasDistantDevices(RunSettings run) {
    return new RoundTrips(run.network(), run.placement())
        .until(1, run.clients(), MqttProtocol.BROKERS.among(run.nodes())).stream()
            .anyMatch(time -> time.compareTo(NOTABLE_ROUND_TRIP) >= 0);
  }

  private static boolean mayRestartBroker(RunSettings run) {
    return PlannedFaults.of(run)
        .targetsOf(MqttConfigWarnings::restartsBroker)
        .anyMatch(FaultTargetMatcher.of(run, MqttProtocol.BROKERS)::mayBeHitBy);
  }

  private static boolean restarts(FaultTargetMatcher nodes, RunSettings run) {
    return PlannedFaults.of(run)
        .targetsOf(MqttConfigWarnings::restartsWithDisk)
        .anyMatch(nodes::isNamedBy);
  }

  private static boolean restartsWithDisk(PlannedFault fault) {
    return fault.effect().keepsDown()
        && !(fault.effect() instanceof Effect.Crash crash && crash.wipe());
  }

  private static boolean restartsBroker(PlannedFault fault) {
    return restartsWithDisk(fault)
        || fault.stated() instanceof Effect.FailSyncs
        || fault.stated() instanceof Effect.Upgrade;
  }
}
