package dev.faultline.order;

import org.apiguardian.api.API;

/** How an order ended, for the administrator who had to see to it. */
@API(status = API.Status.STABLE)
public sealed interface OrderOutcome {
  /** It is carried out. */
  record Done() implements OrderOutcome {}

  /**
   * It is not carried out, and never will be.
   *
   * @param why the reason, in words that follow a colon: {@code "n4 is a member already"}
   */
  record Refused(String why) implements OrderOutcome {}
}
