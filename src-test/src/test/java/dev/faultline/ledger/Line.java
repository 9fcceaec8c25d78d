package dev.faultline.ledger;

import dev.faultline.history.Operation;
import tools.jackson.databind.JsonNode;

/**
 * A line of {@code history.jsonl}. Times are virtual nanoseconds.
 *
 * @param age of an operation that was cut off; -1 for others
 * @param claimed the class according to the product
 */
record Line(
    String client,
    String kind,
    long due,
    long start,
    long end,
    String outcome,
    String answer,
    String why,
    String business,
    long age,
    String claimed) {

  static Line of(JsonNode json) {
    return new Line(
        json.path("client").asString(),
        json.path("operation").asString(),
        json.path("intendedNanos").asLong(),
        json.path("invokedNanos").asLong(),
        json.path("completedNanos").asLong(),
        json.path("outcome").asString(),
        json.path("answer").asString(""),
        json.path("why").asString(""),
        json.path("businessOutcome").asString(""),
        json.path("cutOffAfterNanos").asLong(-1),
        json.path("class").asString());
  }

  /** Was it still queued when the load ended? */
  boolean wasDropped() {
    return why.equals(Operation.LOAD_ENDED);
  }
}
