package dev.faultline.protocols.orders;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.Counted;
import java.util.Optional;

/** The results of the service {@code orders}. */
public sealed interface OrdersResult extends Counted {
  record Completed() implements OrdersResult {
    @Override
    public String countedAs() {
      return "completed";
    }

    @Override
    public Optional<BusinessOutcome> businessOutcome() {
      return Optional.of(BusinessOutcome.COMPLETED);
    }
  }

  /**
   * A step refused the order, and the other steps were compensated.
   *
   * @param by the step that refused
   */
  record Refused(String by) implements OrdersResult {
    @Override
    public String countedAs() {
      return "refused by " + by;
    }

    @Override
    public Optional<BusinessOutcome> businessOutcome() {
      return Optional.of(BusinessOutcome.REFUSED);
    }
  }

  /**
   * The order was abandoned because a step timed out, and was compensated.
   *
   * @param at the step that timed out
   */
  record TimedOut(String at) implements OrdersResult {
    @Override
    public String countedAs() {
      return "timed out at " + at;
    }

    @Override
    public Optional<BusinessOutcome> businessOutcome() {
      return Optional.of(BusinessOutcome.COMPENSATED);
    }
  }

  /**
   * The order failed and so did a compensation; it is dead-lettered until it is resumed.
   *
   * @param at the step whose compensation failed
   */
  record SetAside(String at) implements OrdersResult {
    @Override
    public String countedAs() {
      return "set aside at " + at;
    }

    @Override
    public Optional<BusinessOutcome> businessOutcome() {
      return Optional.of(BusinessOutcome.SET_ASIDE);
    }
  }

  record Resumed(long orders) implements OrdersResult {
    @Override
    public String countedAs() {
      return "resumed";
    }
  }
}
