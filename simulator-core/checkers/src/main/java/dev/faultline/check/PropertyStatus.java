package dev.faultline.check;

import org.apiguardian.api.API;

/** Why a property that was not violated cannot be said to have held in full. */
@API(status = API.Status.STABLE)
public final class PropertyStatus {
  enum Kind {
    WAIVED,
    NOT_ENFORCED,
    UNDECIDED
  }

  final Kind kind;

  /** Why the property is undecided, if it is. */
  final String reason;

  /** Completes "waived because" if the property passes. */
  final String waiver;

  private PropertyStatus(Kind kind, String reason, String waiver) {
    this.kind = kind;
    this.reason = reason;
    this.waiver = waiver;
  }

  /**
   * A part of the property was not checked. It passes, and its result shows the reason.
   *
   * @param reason completes "waived because"
   */
  public static PropertyStatus waived(String reason) {
    return new PropertyStatus(Kind.WAIVED, "", reason);
  }

  /**
   * The system broke no promise, but the run is no evidence for the property. It is undecided,
   * unless it {@linkplain Invariant#mayBeIdle may be idle} and the scenario does not name it.
   *
   * @param reason why it is undecided
   * @param waiver completes "waived because" if it passes instead
   */
  public static PropertyStatus notEnforced(String reason, String waiver) {
    return new PropertyStatus(Kind.NOT_ENFORCED, reason, waiver);
  }

  /** The check had to give up. The run is undecided, and so is its seed in a campaign. */
  public static PropertyStatus undecided(String reason) {
    return new PropertyStatus(Kind.UNDECIDED, reason, "");
  }
}
