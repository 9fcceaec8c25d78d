package dev.faultline.protocols.business;

import dev.faultline.protocols.client.Waits;
import dev.faultline.values.DurationRange;
import java.time.Duration;
import java.util.List;

/** The settings that sagas and try-confirm-cancel share, and their common help texts. */
public interface WorkflowConfig {
  String ABOUT_SERVICES =
      "The participating services, assigned round robin to the servers from n2 on.";
  String ABOUT_OPENING =
      "The initial balance of every resource: money of each customer, stock of each item.";
  String ABOUT_ISOLATION =
      "Countermeasures for the lack of isolation: semantic-lock waits for resources that"
          + " other orders may return, commutative-update compensates by adding the amount"
          + " instead of restoring the old balance, re-read restores the old balance only if it"
          + " has not changed.";
  String ABOUT_ATTEMPTS =
      "How many times a compensation is attempted before the order is set aside; at least 1.";

  List<String> services();

  List<Step> steps();

  long initialBalance();

  Duration timeout();

  DurationRange retry();

  Duration clientRetry();

  default WorkflowDefinition business() {
    return new WorkflowDefinition(services(), steps(), initialBalance());
  }

  /** Returns the default backoff for a network with this round-trip time. */
  static DurationRange defaultRetry(Duration roundTrip) {
    return new DurationRange(
        Waits.fitting(Duration.ofMillis(50), 3, roundTrip),
        Waits.fitting(Duration.ofMillis(400), 6, roundTrip));
  }
}
