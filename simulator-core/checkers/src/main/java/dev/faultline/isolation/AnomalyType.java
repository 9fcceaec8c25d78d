package dev.faultline.isolation;

import static dev.faultline.check.ConsistencyModel.CONSISTENT_VIEW;
import static dev.faultline.check.ConsistencyModel.CURSOR_STABILITY;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_ATOMIC_VIEW;
import static dev.faultline.check.ConsistencyModel.READ_ATOMIC;
import static dev.faultline.check.ConsistencyModel.READ_COMMITTED;
import static dev.faultline.check.ConsistencyModel.READ_UNCOMMITTED;
import static dev.faultline.check.ConsistencyModel.REPEATABLE_READ;
import static dev.faultline.check.ConsistencyModel.SNAPSHOT_ISOLATION;
import static dev.faultline.check.ConsistencyModel.UPDATE_ATOMIC;

import dev.faultline.check.ConsistencyModel;

/** The anomalies of Adya's thesis (MIT 1999) and of Elle; cycles in order of falling severity. */
enum AnomalyType {
  GARBAGE_READ("garbage-read", "Garbage read"),
  DUPLICATE_ELEMENTS("duplicate-elements", "Duplicate elements"),
  CYCLIC_VERSIONS("cyclic-versions", "Cyclic version order"),
  G1A("G1a", "Aborted read (G1a)"),
  DIRTY_UPDATE("dirty-update", "Dirty update"),
  INCOMPATIBLE_ORDER("incompatible-order", "Incompatible order"),
  G1B("G1b", "Intermediate read (G1b)"),
  FUTURE_READ("future-read", "Future read"),
  MISSED_OWN_WRITE("internal", "Missed own write (internal)"),
  INTERNAL("internal", "Internal inconsistency"),
  VANISHED("observed-transaction-vanishes", "Observed transaction vanishes"),
  FRACTURED_READ("fractured-read", "Fractured read"),
  LOST_UPDATE("lost-update", "Lost update"),
  G0("G0", "Write cycle"),
  G1C("G1c", "Circular information flow"),
  G_SINGLE("G-single-item", "Single anti-dependency cycle"),
  G_NONADJACENT("G-nonadjacent-item", "Cycle without adjacent anti-dependencies"),
  G2_ITEM("G2-item", "Anti-dependency cycle");

  final String key;
  final String title;

  AnomalyType(String key, String title) {
    this.key = key;
    this.title = title;
  }

  /**
   * Returns whether it breaks Adya's conditions for any history (section 3.1.2), which hold at
   * every level: a transaction reads its own last write, and no write before it is made.
   */
  boolean isIllFormed() {
    return this == MISSED_OWN_WRITE || this == FUTURE_READ;
  }

  /** Returns whether a level forbids it; as in Elle, some permit what {@link #isIllFormed}. */
  boolean isForbiddenBy(ConsistencyModel level) {
    return switch (this) {
      case GARBAGE_READ, DUPLICATE_ELEMENTS, CYCLIC_VERSIONS, G0 -> level.implies(READ_UNCOMMITTED);
      case G1A, DIRTY_UPDATE, INCOMPATIBLE_ORDER, G1B, FUTURE_READ, G1C ->
          level.implies(READ_COMMITTED);
      case MISSED_OWN_WRITE, INTERNAL -> level.implies(READ_ATOMIC);
      // Bailis et al., "Highly Available Transactions", VLDB 2014.
      case VANISHED -> level.implies(MONOTONIC_ATOMIC_VIEW);
      // Every order of the writes has a cycle with at most one anti-dependency.
      case FRACTURED_READ -> level.implies(READ_ATOMIC) || level.implies(CONSISTENT_VIEW);
      case LOST_UPDATE -> level.implies(CURSOR_STABILITY) || level.implies(UPDATE_ATOMIC);
      case G_SINGLE -> level.implies(CONSISTENT_VIEW) || level.implies(REPEATABLE_READ);
      // Cerone and Gotsman, "Analysing Snapshot Isolation", PODC 2016.
      case G_NONADJACENT -> level.implies(SNAPSHOT_ISOLATION) || level.implies(REPEATABLE_READ);
      case G2_ITEM -> level.implies(REPEATABLE_READ);
    };
  }
}
