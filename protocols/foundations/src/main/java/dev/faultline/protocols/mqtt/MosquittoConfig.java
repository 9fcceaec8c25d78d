package dev.faultline.protocols.mqtt;

import dev.faultline.random.SeededRandom;
import dev.faultline.values.About;
import dev.faultline.values.Alias;
import dev.faultline.values.Defaults;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.PropertyKeyCatalog;
import dev.faultline.values.PropertySection;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import java.util.List;
import java.util.Optional;

/** The settings of the broker that have the keys of {@code mosquitto.conf}. */
@NotSimulated({MosquittoConfigKeys.ALL, MosquittoConfigKeys.BRIDGE_CLEAN_SESSION})
@NotSimulated(value = "max_queued_bytes memory_limit", see = "max_queued_messages")
@NotSimulated(value = "max_inflight_bytes", see = "max_inflight_messages")
public record MosquittoConfig(
    @Spelled(MAX_QUEUED)
        @About(
            "How many messages of QoS 1 or 2 may wait for one subscriber; the broker drops further ones. Up to 100000000, or 0 for no limit.")
        int maxQueued,
    @Spelled(MAX_INFLIGHT)
        @About(
            "How many messages the broker may have unacknowledged for one subscriber; up to 65535, or 0 for no limit. By default maxInflight, or 20 with a file.")
        Optional<Integer> maxInflight,
    @About(
            "How the broker stores sessions: not at all (false, the default with a file), at each autosave and when it is stopped (true), or before each acknowledgement, which Mosquitto cannot (sync).")
        @Alias(FORMER_PERSISTENCE)
        Persistence persistence,
    @Spelled(AUTOSAVE_INTERVAL)
        @PlainUnit("seconds")
        @About(
            "The seconds between two saves of the sessions; up to 31536000, or 0 to save only when the broker is stopped.")
        int autosaveInterval,
    @Spelled(AUTOSAVE_ON_CHANGES)
        @About(
            "Whether autosave_interval counts new subscriptions and queued messages instead of seconds.")
        boolean autosaveOnChanges)
    implements PropertySection {

  public static final String MAX_QUEUED = "max_queued_messages";
  public static final String MAX_INFLIGHT = "max_inflight_messages";
  public static final String AUTOSAVE_INTERVAL = "autosave_interval";
  public static final String AUTOSAVE_ON_CHANGES = "autosave_on_changes";
  static final String FORMER_PERSISTENCE = "retained_persistence";

  /** Mosquitto's default of {@code max_inflight_messages}. */
  private static final int USUAL_INFLIGHT = 20;

  @Defaults
  public static final MosquittoConfig DEFAULT =
      new MosquittoConfig(1000, Optional.empty(), Persistence.SYNC, 1800, false);

  /** When a node writes its persistent sessions to its disk. */
  public enum Persistence {
    @Spelled("false")
    OFF,
    @Spelled("true")
    PERIODIC,
    SYNC
  }

  public MosquittoConfig {
    Require.between(MAX_QUEUED, maxQueued, 0, 100_000_000);
    maxInflight.ifPresent(count -> Require.between(MAX_INFLIGHT, count, 0, MqttConfig.MAX_16_BITS));
    Require.between(AUTOSAVE_INTERVAL, autosaveInterval, 0, 31_536_000);
  }

  /** Returns a copy with Mosquitto's own defaults, which apply to the keys that its file omits. */
  public MosquittoConfig withDefaultsOfFile(boolean keepsSync) {
    return new MosquittoConfig(
        maxQueued,
        maxInflight.or(() -> Optional.of(USUAL_INFLIGHT)),
        persistence == Persistence.SYNC && !keepsSync ? Persistence.OFF : persistence,
        autosaveInterval,
        autosaveOnChanges);
  }

  @Override
  public PropertyKeyCatalog catalog() {
    return new PropertyKeyCatalog() {
      @Override
      public String currentName(String key) {
        return key.equals(FORMER_PERSISTENCE) ? "persistence" : key;
      }
    };
  }

  /** Returns whether a queue of this length takes no more messages. */
  public boolean isQueueFull(int length) {
    return maxQueued > 0 && length >= maxQueued;
  }

  /** Favours short queues and frequent saves, so that both matter within a short run. */
  static MosquittoConfig draw(SeededRandom random) {
    return new MosquittoConfig(
        random.at("maxQueued").pick(List.of(0, 1, 5, 30, 1000, 1000, 1000)),
        random.at("hasWindow").chance(0.3)
            ? Optional.of(random.at("maxInflight").pick(List.of(0, 1, 2, USUAL_INFLIGHT)))
            : Optional.empty(),
        random.at("syncs").chance(0.7)
            ? Persistence.SYNC
            : random.at("saves").chance(0.7) ? Persistence.PERIODIC : Persistence.OFF,
        random.at("autosaveInterval").pick(List.of(0, 1, 1, 1, 2, 5)),
        random.at("autosaveOnChanges").chance(0.3));
  }
}
