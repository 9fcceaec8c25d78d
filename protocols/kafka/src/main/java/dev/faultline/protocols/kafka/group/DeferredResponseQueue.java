package dev.faultline.protocols.kafka.group;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kafka.replica.PartitionLeader;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.StatusResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * The responses that wait until a coordinator's writes are committed. As in Kafka's {@code
 * CoordinatorRuntime}, a response that times out sends the client to look for its coordinator, and
 * the write stays in the log.
 */
final class DeferredResponseQueue {
  private static final class Deferred {
    final long deadline;
    final Consumer<Response> respond;
    boolean isSent;

    Deferred(long deadline, Consumer<Response> respond) {
      this.deadline = deadline;
      this.respond = respond;
    }

    void send(Response response) {
      if (!isSent) {
        isSent = true;
        respond.accept(response);
      }
    }
  }

  private final Context<?> context;
  private final PartitionLeader leader;
  private final Duration timeout;
  private final Deque<Deferred> waiting = new ArrayDeque<>();

  /** Is not cancelled by a response, which saves an operation on it for each commit. */
  private final Timer timer;

  DeferredResponseQueue(Context<?> context, PartitionLeader leader, Duration timeout) {
    this.context = context;
    this.leader = leader;
    this.timeout = timeout;
    this.timer = context.timer("offsets commit timeout", this::expire);
  }

  /** Responds once the log is committed up to an offset. */
  void add(long offset, Response response, Consumer<Response> respond) {
    Deferred deferred = new Deferred(context.nanoTime() + timeout.toNanos(), respond);
    leader.whenCommitted(
        offset,
        error ->
            deferred.send(error == ErrorCode.NONE ? response : StatusResponse.NOT_COORDINATOR));
    if (!deferred.isSent) {
      waiting.addLast(deferred);
      if (!timer.isRunning()) {
        timer.restart(timeout);
      }
    }
  }

  private void expire() {
    while (!waiting.isEmpty()) {
      long left = waiting.getFirst().deadline - context.nanoTime();
      if (left > 0 && !waiting.getFirst().isSent) {
        timer.restart(left);
        return;
      }
      waiting.removeFirst().send(StatusResponse.NOT_COORDINATOR);
    }
  }
}
