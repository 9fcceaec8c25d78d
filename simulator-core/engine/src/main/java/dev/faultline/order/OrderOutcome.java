package dev.faultline.order;

import org.apiguardian.api.API;

/** The outcome of an admin command. */
@API(status = API.Status.STABLE)
public sealed interface OrderOutcome {
  /** The command succeeded. */
  record Done() implements OrderOutcome {}

  /**
   * The command was rejected and will never take effect.
   *
   * @param why the reason, as a phrase that follows a colon: {@code "n4 is a member already"}
   */
  record Refused(String why) implements OrderOutcome {}
}
