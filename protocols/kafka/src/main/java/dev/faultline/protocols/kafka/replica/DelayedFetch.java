package dev.faultline.protocols.kafka.replica;

import dev.faultline.node.Context;
import dev.faultline.protocols.kafka.rpc.Backoff;
import dev.faultline.protocols.kafka.rpc.ErrorCode;
import dev.faultline.protocols.kafka.rpc.OneShotTimeoutPool;
import dev.faultline.protocols.kafka.rpc.Request.Fetch;
import dev.faultline.protocols.kafka.rpc.Request.FetchIsolation;
import dev.faultline.protocols.kafka.rpc.Request.FetchPosition;
import dev.faultline.protocols.kafka.rpc.Response;
import dev.faultline.protocols.kafka.rpc.Response.FetchFailed;
import dev.faultline.protocols.kafka.rpc.Response.FetchResponse;
import dev.faultline.protocols.kafka.rpc.Response.FetchResult;
import dev.faultline.protocols.kafka.rpc.Response.Fetched;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A fetch at the leader. It waits until it has enough bytes or an error, or its time is up. */
final class DelayedFetch {
  private final Context<?> context;
  private final ReplicaManager replicas;
  private final Fetch fetch;
  private final int recordBytes;
  private final Consumer<Response> respond;

  /** The leader for each position of the fetch; null where the position has an error. */
  private final @Nullable PartitionLeader[] leaders;

  private final List<FetchResult> results;
  private OneShotTimeoutPool.@Nullable Handle timeout;
  private boolean awake;

  DelayedFetch(
      Context<?> context,
      ReplicaManager replicas,
      Fetch fetch,
      int recordBytes,
      Consumer<Response> respond) {
    this.context = context;
    this.replicas = replicas;
    this.fetch = fetch;
    this.recordBytes = recordBytes;
    this.respond = respond;
    this.leaders = new PartitionLeader[fetch.positions().size()];
    this.results = new ArrayList<>(leaders.length);
  }

  boolean isFromFollower() {
    return fetch.params().isolation() == FetchIsolation.LOG_END;
  }

  void start(NodeId from, OneShotTimeoutPool timeouts) {

    for (int i = 0; i < leaders.length; i++) {
      FetchPosition position = fetch.positions().get(i);
      PartitionLeader leader = validLeader(position);
      leaders[i] = leader;
      if (leader != null && isFromFollower()) {
        leader.isr.fetched(from, fetch.params().brokerEpoch(), position.from().offset());
        leader.advanceHighWatermark();
      }
    }
    if (isSatisfied()) {
      complete();
      return;
    }
    timeout =
        timeouts.start(
            Backoff.atLeastMinimum(
                fetch.params().minBytes() == 0 ? Duration.ZERO : fetch.params().maxWait()),
            this::complete);
    for (PartitionLeader leader : leaders) {
      Objects.requireNonNull(leader).fetches.add(this);
    }
  }

  /** Returns the leader that can serve a position, or records the error and returns null. */
  private @Nullable PartitionLeader validLeader(FetchPosition position) {
    PartitionLeader leader = replicas.leader(position.partition());
    FetchResult error =
        leader == null
            ? notLeader(position)
            : leader.validate(
                position,
                fetch.params().isolation(),
                replicas.image().partition(position.partition()));
    if (error == null) {
      return leader;
    }
    results.add(error);
    return null;
  }

  private FetchFailed notLeader(FetchPosition position) {
    return new FetchFailed(
        position,
        ErrorCode.NOT_LEADER_OR_FOLLOWER,
        replicas.image().partition(position.partition()));
  }

  /** Checks the fetch at the end of the handler, which may append to more of its partitions. */
  void wake() {
    if (!awake) {
      awake = true;
      context.defer(() -> {
        awake = false;
        if (isSatisfied()) {
          Objects.requireNonNull(timeout).cancel();
          complete();
        }
      });
    }
  }

  private boolean isSatisfied() {
    // Kafka's DelayedFetch counts no more of a partition than the response may carry.
    long limit = Math.max(1, fetch.params().maxPartitionBytes());
    long bytes = 0;
    for (int i = 0; i < leaders.length; i++) {
      PartitionLeader leader = leaders[i];
      if (leader == null || leader.hasResigned()) {
        return true;
      }
      long records =
          leader.readableEnd(fetch.params().isolation()) - fetch.positions().get(i).from().offset();
      bytes += Math.clamp(records * recordBytes, 0, limit);
    }
    return bytes >= Math.max(1, fetch.params().minBytes());
  }

  private void complete() {
    long records = 0;
    for (int i = 0; i < leaders.length; i++) {
      PartitionLeader leader = leaders[i];
      FetchPosition position = fetch.positions().get(i);
      if (leader == null) {
        continue;
      }
      leader.fetches.remove(this);
      if (leader.hasResigned()) {
        results.add(notLeader(position));
      } else if (isFromFollower()
          || leader.readableEnd(fetch.params().isolation()) > position.from().offset()) {
        Fetched fetched = leader.read(position, fetch.params());
        records += fetched.next().offset() - position.from().offset();
        results.add(fetched);
      }
    }
    respond.accept(new FetchResponse(results, records * recordBytes));
  }
}
