package com.example.isr;

import dev.faultline.simulation.Flaw;
import java.util.Locale;
import java.util.stream.Stream;

/** The planted bugs, each with its kind. */
enum Bug {
  NONE("No bug.", "none"),
  EARLY_SHRINK("A backup stops counting once its removal is proposed.", "an unconfirmed change"),
  LOCAL_SESSIONS("Backups do not keep the replies of entries.", "unreplicated deduplication"),
  DIRTY_READ("Reads do not wait for the commit of what they saw.", "a dirty read"),
  RESUMED_TERM("A restarted primary continues its term.", "reused sequence numbers"),
  LATE_EXPAND("A backup counts only once its addition is confirmed.", "a reconfiguration race"),
  LEASE_FROM_ACK("A lease runs from the arrival of its grant.", "a lease that ignores delay");

  private final String about;
  private final String kind;

  Bug(String about, String kind) {
    this.about = about;
    this.kind = kind;
  }

  Flaw flaw() {
    return new Flaw(name().toLowerCase(Locale.ROOT).replace('_', '-'), about, kind);
  }

  static Bug[] planted() {
    return Stream.of(values()).filter(bug -> bug != NONE).toArray(Bug[]::new);
  }
}
