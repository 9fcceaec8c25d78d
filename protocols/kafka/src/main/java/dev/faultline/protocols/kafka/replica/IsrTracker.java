package dev.faultline.protocols.kafka.replica;

import dev.faultline.protocols.kafka.metadata.BrokerRegistration;
import dev.faultline.protocols.kafka.metadata.IsrChange;
import dev.faultline.protocols.kafka.metadata.MetadataImage;
import dev.faultline.protocols.kafka.metadata.PartitionState;
import dev.faultline.values.NodeId;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A leader's view of its followers: who is in sync, and what they have all replicated. */
final class IsrTracker {
  private static final class Follower {
    final NodeId id;
    long brokerEpoch = -1;
    long endOffset = -1;
    long leaderEndAtLastFetch = Long.MAX_VALUE;
    long lastFetch;
    long lastCaughtUp;

    /** Whether it is in the ISR, or has been proposed for it. */
    boolean inMaximalIsr;

    Follower(NodeId id) {
      this.id = id;
    }
  }

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Replica replica;
  private final Supplier<MetadataImage> metadata;
  private final Consumer<IsrChange> controller;
  private final List<Follower> followers = new ArrayList<>();
  private final long epochStartOffset;
  private final long maxLagNanos;
  private final InstantSource wallClock;
  private PartitionState state;
  private boolean hasProposed;

  IsrTracker(Replica replica, Supplier<MetadataImage> metadata, Consumer<IsrChange> controller) {
    this.replica = replica;
    this.metadata = metadata;
    this.controller = controller;
    this.wallClock = replica.context.clock();
    this.epochStartOffset = replica.log.endOffset();
    this.maxLagNanos = replica.setup.broker().replicaLagTimeMax().toNanos();
    this.state = metadata.get().partition(replica.partition);
    addFollowers();
  }

  /** A reassignment adds followers within a leader epoch, and removes them only by ending it. */
  private void addFollowers() {
    for (NodeId id : metadata.get().assignment(replica.partition).replicas()) {
      if (!id.equals(replica.context.self())
          && followers.stream().noneMatch(each -> each.id.equals(id))) {
        Follower follower = new Follower(id);
        follower.inMaximalIsr = state.isr().contains(id);
        follower.lastCaughtUp = now() - (follower.inMaximalIsr ? 0 : maxLagNanos + 1);
        followers.add(follower);
      }
    }
  }

  long epochStartOffset() {
    return epochStartOffset;
  }

  boolean isUnderMinIsr() {
    return state.isr().size() < replica.topic.minInSync();
  }

  /** Adopts the state of a later partition epoch, which also decides any open proposal. */
  void update(PartitionState next) {
    state = next;
    hasProposed = false;
    addFollowers();
    followers.forEach(follower -> follower.inMaximalIsr = next.isr().contains(follower.id));
  }

  void fetched(NodeId broker, long brokerEpoch, long offset) {
    long now = now();
    for (Follower follower : followers) {
      if (follower.id.equals(broker) && brokerEpoch >= follower.brokerEpoch) {
        // Under load a follower never reaches the end, only where the end was at its last fetch.
        if (offset >= replica.log.endOffset()) {
          follower.lastCaughtUp = now;
        } else if (offset >= follower.leaderEndAtLastFetch) {
          follower.lastCaughtUp = follower.lastFetch;
        }
        follower.brokerEpoch = brokerEpoch;
        follower.endOffset = offset;
        follower.leaderEndAtLastFetch = replica.log.endOffset();
        follower.lastFetch = now;
        maybeExpand(follower);
      }
    }
  }

  /** KAFKA-7128: an earlier leader may have committed anything before the start of this epoch. */
  private void maybeExpand(Follower follower) {
    if (!follower.inMaximalIsr
        && !hasProposed
        && follower.endOffset >= Math.max(replica.highWatermark, epochStartOffset)
        && isEligible(follower)) {
      follower.inMaximalIsr = true;
      propose(any -> true);
    }
  }

  void maybeShrink() {
    if (!hasProposed
        && followers.stream().anyMatch(each -> each.inMaximalIsr && !isCaughtUp(each))) {
      propose(this::isCaughtUp);
    }
  }

  private void propose(Predicate<Follower> stays) {
    List<IsrChange.Replica> isr = new ArrayList<>();
    isr.add(new IsrChange.Replica(replica.context.self(), -1));
    for (Follower follower : followers) {
      if (follower.inMaximalIsr && stays.test(follower)) {
        isr.add(
            new IsrChange.Replica(
                follower.id, state.isr().contains(follower.id) ? -1 : follower.brokerEpoch));
      }
    }
    hasProposed = true;
    controller.accept(new IsrChange(replica.partition, state.partitionEpoch(), isr));
  }

  /**
   * KIP-497: returns the offset reached by every replica that the controller may have in the ISR.
   * It also waits for those about to join, which could otherwise never reach the high watermark.
   */
  long replicatedOffset() {
    long offset = replica.writtenOffset();
    for (Follower follower : followers) {
      if (follower.endOffset < offset
          && (follower.inMaximalIsr || (isCaughtUp(follower) && isEligible(follower)))) {
        offset = follower.endOffset;
      }
    }
    return offset;
  }

  private boolean isCaughtUp(Follower follower) {
    return follower.endOffset == replica.log.endOffset()
        || now() - follower.lastCaughtUp <= maxLagNanos;
  }

  /** Kafka measures lag on the wall clock ({@code Partition.getOutOfSyncReplicas}). */
  private long now() {
    return wallClock.millis() * NANOS_PER_MILLI;
  }

  private boolean isEligible(Follower follower) {
    BrokerRegistration registration = metadata.get().broker(follower.id);
    return registration.isActive() && registration.epoch() == follower.brokerEpoch;
  }
}
