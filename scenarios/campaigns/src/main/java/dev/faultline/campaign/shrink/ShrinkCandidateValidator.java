package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Found;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioValidator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Applies the loader's validation to the shrinking candidates of one failing scenario. */
final class ShrinkCandidateValidator {
  /** The loader has fewer rules for a stored failure; the section's content does not matter. */
  private static final Found PLACEHOLDER = new Found("check", "version", List.of("witness"));

  private final Protocols protocols;
  private final ScenarioValidator validator;

  /** No file may be able to express a scenario that is built in code, or its candidates. */
  private final boolean disabled;

  private final boolean startsWithInvalidSystem;
  private final boolean startsWithConflict;

  /** Nested passes return the same scenario, which is validated once. */
  private @Nullable Scenario lastAccepted;

  ShrinkCandidateValidator(Scenario failing, Protocols protocols) {
    this.protocols = protocols;
    this.validator = new ScenarioValidator(protocols);
    this.disabled = !validator.accepts(stored(failing));
    this.startsWithInvalidSystem = !validator.accepts(failing.system());
    this.startsWithConflict = failing.isMisfit(protocols);
  }

  /** Validates only the system, because a protocol may hang with settings that it rejects. */
  boolean mayRun(Scenario candidate) {
    return startsWithInvalidSystem || validator.accepts(candidate.system());
  }

  /**
   * Returns whether a candidate may become the minimal scenario. A stored failure loads despite
   * settings that conflict with its network or faults, but they must not become its cause.
   */
  boolean accepts(Scenario candidate) {
    boolean accepted =
        disabled
            || candidate.equals(lastAccepted)
            || (validator.accepts(stored(candidate))
                && (startsWithConflict || !candidate.isMisfit(protocols)));
    if (accepted) {
      lastAccepted = candidate;
    }
    return accepted;
  }

  private static Scenario stored(Scenario scenario) {
    return scenario.edited(draft -> draft.found = Optional.of(PLACEHOLDER));
  }
}
