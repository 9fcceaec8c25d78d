package dev.faultline.protocols.orders;

import dev.faultline.history.BusinessOutcome;
import dev.faultline.history.Counted;
import java.util.Optional;

/** What a shop answers. */
public sealed interface OrdersResult extends Counted {
  /** To an order: all of it is done. */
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
   * To an order: a step refused it, and nothing is left of it.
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
   * To an order: it was given up because a step did not finish in time, and is compensated.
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
   * To an order: it could not be done, and something is left of it until somebody resumes it.
   *
   * @param at what could not be undone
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

  /** To a request to resume: it goes on with so many orders. */
  record Resumed(long orders) implements OrdersResult {
    @Override
    public String countedAs() {
      return "resumed";
    }
  }
}
