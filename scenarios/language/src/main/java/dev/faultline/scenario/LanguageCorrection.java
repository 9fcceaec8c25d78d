package dev.faultline.scenario;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of how a scenario is read. */
enum LanguageCorrection implements Correction {
  CLIENTS_LEAVE_A_PARTITIONED_SITE(
      Semantics.V7,
      "If a partition's groups divide all hosts of containers, the name of a zone or region in them does not include its clients."),
  DECISIONS_USE_UNLIMITED_KEYS(
      Semantics.V8,
      "The service `decision` keeps making new decisions, and one proposal in four competes for the newest (`keys: { count: 16 }` restores the former load).");

  private final Semantics since;
  private final String description;

  LanguageCorrection(Semantics since, String description) {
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
