package dev.faultline.check;

import org.apiguardian.api.API;

/** Why a property that was not violated cannot be said to have held in full. */
@API(status = API.Status.STABLE)
public sealed interface PropertyStatus {
  /**
   * A part of the property was not checked. It passes, and its result shows the reason.
   *
   * @param reason completes "waived because"
   */
  record Waived(String reason) implements PropertyStatus {}

  /**
   * The system broke no promise, but the run is no evidence for the property. It is undecided,
   * unless it {@linkplain Invariant#mayBeIdle may be idle} and the scenario does not name it.
   *
   * @param reason why it is undecided
   * @param waiver completes "waived because" if it passes instead
   */
  record NotEnforced(String reason, String waiver) implements PropertyStatus {}

  /** The check had to give up. The run is undecided, and so is its seed in a campaign. */
  record Undecided(String reason) implements PropertyStatus {}
}
