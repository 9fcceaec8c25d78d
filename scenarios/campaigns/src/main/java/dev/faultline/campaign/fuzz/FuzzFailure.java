package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.FailureGroup;
import dev.faultline.campaign.shrink.ShrinkResult;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.RunResult;
import java.util.Optional;

/**
 * A group of failures with the same signature.
 *
 * @param minimal its shrunk scenario; empty if it was not shrunk
 */
public record FuzzFailure(FailureGroup group, Optional<ShrinkResult> minimal) {
  /** Returns the smallest scenario that is known to fail. */
  public Scenario scenario() {
    return minimal.map(ShrinkResult::scenario).orElse(group.smallest().scenario());
  }

  /** Returns the result of {@link #scenario}. */
  public RunResult result() {
    return minimal.map(ShrinkResult::result).orElse(group.smallest().result());
  }
}
