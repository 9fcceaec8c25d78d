package dev.faultline.protocols.mqtt.system;

import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.diagnostic.DiagnosticTypes;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.mqtt.MqttConfig;
import dev.faultline.protocols.mqtt.MqttDiagnostics;
import dev.faultline.protocols.mqtt.MqttRules;
import dev.faultline.protocols.mqtt.MqttSetup;
import dev.faultline.protocols.mqtt.TelemetryWorkloadService;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.InactiveSetting;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.loading.BuiltInProtocol;
import dev.faultline.values.NodeId;
import dev.faultline.values.PropertySection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The protocol {@code mqtt}. */
@BuiltInProtocol(MqttProtocol.NAME)
public final class MqttProtocol extends DeclaredProtocol<MqttConfig>
    implements ModelScope.Provider {
  static final String NAME = "mqtt";
  static final Tier SUBSCRIBERS = new Tier("subscribers", 's', 1, 1);
  static final Tier BROKERS = new Tier("brokers", 'b', 1, 1);

  public MqttProtocol() {
    super(
        MqttFlaws.addTo(
            ProtocolSpec.named(
                    NAME,
                    "Publish and subscribe through a broker, with QoS 0, 1 and 2, sessions and keep-alive (OASIS MQTT 3.1.1).")
                .services(TelemetryWorkloadService.NAME)
                .tiers(SUBSCRIBERS, BROKERS)
                .tierAlias(Tier.SERVERS.name(), BROKERS)));
  }

  @Override
  public ModelScope scope() {
    return new ModelScope(
        "MQTT 3.1.1 with one broker like Mosquitto 2.0 and clients like Paho's",
        List.of(
            "QoS 0, 1 and 2 on one topic",
            "sessions and their persistence",
            "queues and in-flight limits",
            "keep-alive and reconnection"),
        List.of(
            "MQTT 5",
            "message sizes",
            "several topics",
            "bridges and clusters",
            "retained messages",
            "wills",
            "clients' threads",
            "session expiry",
            "TLS and authentication",
            "UNSUBSCRIBE and DISCONNECT",
            "Nagle's algorithm"));
  }

  @Override
  public List<DiagnosticType> diagnosticTypes() {
    return DiagnosticTypes.declaredIn(MqttDiagnostics.class);
  }

  @Override
  public MqttConfig defaults() {
    return MqttConfig.DEFAULT;
  }

  @Override
  public boolean multiplexes() {
    return true;
  }

  @Override
  public List<InactiveSetting> inactiveSettings(MqttConfig config, RunSettings run) {
    return MqttConfigWarnings.inactiveSettings(config, run);
  }

  @Override
  public List<ConfigProblem> unsuitableDefaults(MqttConfig config, RunSettings run) {
    return MqttConfigWarnings.unsuitableDefaults(config, run);
  }

  /** A mosquitto.conf describes a Mosquitto, also by the keys that it omits. */
  @Override
  public MqttConfig adaptDefaults(MqttConfig config, Set<String> stated) {
    boolean hasFile =
        stated.contains("mosquitto") || stated.contains("mosquitto." + PropertySection.FILE);
    return hasFile
        ? config.withMosquitto(
            config.mosquitto().withDefaultsOfFile(stated.contains(MqttConfigWarnings.PERSISTENCE)))
        : config;
  }

  @Override
  public void checkUpgrade(MqttConfig config, MqttConfig upgraded) {
    if (!config.equals(upgraded)) {
      throw new IllegalArgumentException(
          "an upgrade of mqtt cannot change any setting, because the devices share them and are not upgraded");
    }
  }

  @Override
  public Deployment<?> deploy(MqttConfig config, List<NodeId> nodes, Optional<String> flaw) {
    List<NodeId> brokers = BROKERS.among(nodes);
    if (brokers.size() != 1) {
      throw new IllegalArgumentException("nodes.brokers: expected 1, got " + brokers.size());
    }
    return new MqttDeployment(
        new MqttSetup(
            config, rules(flaw, MqttRules::new), brokers.getFirst(), SUBSCRIBERS.among(nodes)));
  }
}
