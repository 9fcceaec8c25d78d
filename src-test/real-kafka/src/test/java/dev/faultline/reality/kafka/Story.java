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

  /** The outcome of an orderly restart is a race, so its share needs many trials. */
  int realTrials() {
    return this == LEADER_RESTARTED ? 40 : 5;
  }

  int seeds() {
    return this == LEADER_RESTARTED ? 200 : 20;
  }

  /** Whether the brokers stay up, so that trials can share them at the same time. */
  boolean isConcurrent() {
    return this == CONSUMER_KILLED_CLASSIC || this == CONSUMER_KILLED_KIP_848;
  }

  String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
