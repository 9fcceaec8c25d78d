package dev.faultline.fault;

/**
 * How a fault ended by itself, or was abandoned.
 *
 * @param detail what the fault hit, or why it was refused; may be empty
 */
public record FaultEnd(Kind kind, String detail) {
  static final FaultEnd COMPLETED = new FaultEnd(Kind.COMPLETED, "");

  /** Only an admin command can be refused or given up. */
  public enum Kind {
    COMPLETED,
    REFUSED,
    GIVEN_UP
  }

  /** Returns what follows the label of the fault; empty if there is nothing to say. */
  String describe() {
    return switch (kind) {
      case COMPLETED -> detail;
      case REFUSED -> FailedAdminCommand.REFUSED + ": " + detail;
      case GIVEN_UP -> FailedAdminCommand.GIVEN_UP;
    };
  }
}
