package dev.faultline.protocols.raft;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the consensus protocols. */
enum ConsensusCorrection implements Correction {
  ENTRIES_PER_APPEND_CANNOT_OVERFLOW(
      Semantics.V3,
      "A Raft leader replicates its log even if `entriesPerAppend` is close to the largest integer.");

  private final Semantics since;
  private final String description;

  ConsensusCorrection(Semantics since, String description) {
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
