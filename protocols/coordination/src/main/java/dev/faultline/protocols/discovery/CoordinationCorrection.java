package dev.faultline.protocols.discovery;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the coordination protocols. */
enum CoordinationCorrection implements Correction {
  TTL_MUST_OUTLAST_A_LOOKUP(
      Semantics.V4,
      "Service discovery refuses a `ttl` that expires before the registry can answer a lookup.");

  private final Semantics since;
  private final String description;

  CoordinationCorrection(Semantics since, String description) {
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
