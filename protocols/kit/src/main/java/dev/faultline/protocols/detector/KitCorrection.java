package dev.faultline.protocols.detector;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the kit. */
enum KitCorrection implements Correction {
  PEERS_ARE_CHECKED_ON_REJOINING(
      Semantics.V4,
      "A restarted server with a heartbeat failure detector, as in `three-phase-commit`, suspects silent peers when it rejoins instead of at its next heartbeat.");

  private final Semantics since;
  private final String description;

  KitCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
