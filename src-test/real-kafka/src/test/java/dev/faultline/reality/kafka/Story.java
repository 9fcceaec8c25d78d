package dev.faultline.reality.kafka;

import java.time.Duration;
import java.util.Locale;

/** A fault whose effect is measured. */
enum Story {
  LEADER_KILLED,
  LEADER_RESTARTED,
  LEADER_FROZEN,
  FOLLOWERS_KILLED,
  LEADER_AND_FOLLOWER_KILLED,
  CONSUMER_KILLED_CLASSIC,
  CONSUMER_KILLED_KIP_848;

  /** How long brokers stay frozen, or two stay down: longer than {@code request.timeout.ms}. */
  static final Duration OUTAGE = Duration.ofSeconds(40);

  String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
