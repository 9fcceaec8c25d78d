package dev.faultline.testkit.scripted;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import dev.faultline.testkit.scripted.Script.Response;
import java.util.Optional;

/**
 * An operation, and what the script did with it.
 *
 * @param sent when it left its client's queue
 * @param processed when the system decided about it: when it was sent, or after its stalls
 * @param causes the incidents that affected it, a bit for each index
 */
record ScriptedOperation(
    Request request,
    Result result,
    long scheduled,
    long sent,
    long processed,
    long ended,
    Optional<String> error,
    int causes) {
  private static final long NEVER = Long.MAX_VALUE;

  enum Result {
    SUCCEEDED,
    FAILED,
    TIMED_OUT,
    NEVER_STARTED,
    /** It had no result when the load ended, and did not succeed later. */
    UNFINISHED
  }

  /** Takes the arrival from the history, and verifies that the system followed the script. */
  static ScriptedOperation of(Script script, Operation actual) {
    long sent = actual.invoked();
    long ended = actual.completed();
    Request request = script.request(actual.client(), (KvOperation) actual.operation(), sent);
    boolean isUnfinished = ended >= script.duration() && !actual.succeeded();
    if (actual.outcome() instanceof Outcome.Failed<?> && sent == ended) {
      Result result = isUnfinished ? Result.UNFINISHED : Result.NEVER_STARTED;
      return new ScriptedOperation(
          request, result, actual.intended(), NEVER, NEVER, ended, Optional.empty(), 0);
    }
    long deadline = sent + script.load().timeout();
    long processed = sent;
    Response response = script.respond(request, processed, incident -> true);
    int causes = response.causes();
    while (response.type() == Response.Type.STALLED && response.time() < deadline) {
      processed = response.time();
      response = script.respond(request, processed, incident -> true);
      causes |= response.causes();
    }
    Result result = Result.UNFINISHED;
    if (!isUnfinished) {
      result =
          response.time() >= deadline
              ? Result.TIMED_OUT
              : response.type() == Response.Type.SUCCESS ? Result.SUCCEEDED : Result.FAILED;
      if (ended != Math.min(response.time(), deadline)
          || actual.succeeded() != (result == Result.SUCCEEDED)) {
        throw new IllegalStateException(actual + " does not follow " + response + " in " + script);
      }
    }
    return new ScriptedOperation(
        request, result, actual.intended(), sent, processed, ended, response.error(), causes);
  }

  boolean succeeded() {
    return result == Result.SUCCEEDED;
  }

  boolean isLost() {
    return result != Result.SUCCEEDED && result != Result.UNFINISHED;
  }

  boolean wasSent() {
    return sent != NEVER;
  }

  long latency() {
    return ended - scheduled;
  }

  /** Returns how long it waited for its client. */
  long queueTime() {
    return Math.min(sent, ended) - scheduled;
  }

  boolean isAffectedBy(int incident) {
    return (causes & (1 << incident)) != 0;
  }
}
