package dev.faultline.protocols.sharded.server;

import dev.faultline.network.Sized;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.sharded.ChunkId;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Ingest;
import dev.faultline.protocols.sharded.ShardMessage.Ingested;
import dev.faultline.protocols.sharded.ShardMessage.OfReplicaLog;
import dev.faultline.protocols.sharded.ShardMessage.Probed;
import dev.faultline.protocols.sharded.ShardMessage.Request;
import dev.faultline.protocols.sharded.ShardMessage.Response;
import dev.faultline.protocols.sharded.ShardMessage.RunPhase;
import dev.faultline.protocols.sharded.ShardMessage.SizeRecorded;
import dev.faultline.protocols.sharded.ShardMessage.SizeReport;
import dev.faultline.protocols.sharded.ShardMessage.ToDirectory;
import dev.faultline.protocols.sharded.ShardMessage.ToReplica;
import dev.faultline.protocols.sharded.ShardMessage.Uploaded;
import dev.faultline.protocols.sharded.ShardMessage.Wake;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.StoredCell;
import dev.faultline.protocols.sharded.log.ReplicaLog;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A node's part in one replica set: the log, its shards, and the duties of its leader. */
final class ReplicaGroup implements LeaderProgram {
  private final Context<ShardMessage> context;
  private final ShardedClusterSetup cluster;
  private final ShardStore store;
  private final ReplicaLog<ToReplica, Optional<Response>> log;
  private final RequestHandler requests;
  private final ShardChangeExecutor changes;
  private final ShardSizeReporter sizes;

  /** Runs while a new log elects this node. Messages wait for that, instead of for a retry. */
  private final Timer firstElection;

  private final Deque<Runnable> held = new ArrayDeque<>();

  ReplicaGroup(
      Context<ShardMessage> context,
      ShardedClusterSetup cluster,
      List<NodeId> replicas,
      RequestWorkers workers) {
    this.context = context;
    this.cluster = cluster;
    List<Shard> initial =
        cluster.initialReplicaSets(context.topology()).getOrDefault(replicas, List.of());
    store = new ShardStore(cluster, initial, context::report, this::resized);
    log =
        new ReplicaLog<>(
            context, replicas, cluster.log(replicas), store, this, this::replicatedBytes);
    requests = new RequestHandler(context, store, log, workers);
    changes = new ShardChangeExecutor(context, cluster, store, log, this::tellDirectory);
    sizes = new ShardSizeReporter(context, cluster, store::serving, this::tellDirectory);
    firstElection = context.timer("first election", this::releaseHeld);
  }

  void start(boolean campaign) {
    log.start(campaign, cluster.config().reads());
    if (campaign && log.awaitsFirstElection()) {
      firstElection.restart(cluster.retryInterval());
    }
  }

  void receive(NodeId from, ToReplica message) {
    if (firstElection.isRunning() && !(message instanceof OfReplicaLog)) {
      held.add(() -> receive(from, message));
      return;
    }
    switch (message) {
      case OfReplicaLog envelope -> log.receive(from, envelope);
      case Request request -> requests.receive(from, request);
      case Wake wake -> log.wake();
      case RunPhase command -> asLeader(() -> changes.run(command));
      case Ingest chunk -> asLeader(() -> changes.ingest(from, chunk));
      case Uploaded(ChunkId chunk) ->
          changes.sender(chunk.source()).ifPresent(sender -> sender.uploaded(from, chunk));
      case Probed probed ->
          changes.sender(probed.chunk().source()).ifPresent(sender -> sender.probed(from, probed));
      case Ingested(ChunkId chunk) ->
          changes.sender(chunk.source()).ifPresent(sender -> sender.ingested(chunk));
      case SizeRecorded(SizeReport report) -> sizes.recorded(report);
    }
  }

  @Override
  public void begin() {
    store.shards().forEach(sizes::watch);
    context.defer(this::releaseHeld);
  }

  @Override
  public void end() {
    changes.stop();
    sizes.stop();
  }

  /** See {@link ReplicaLog#drain}. */
  void drain(Runnable progressed) {
    log.drain(progressed);
  }

  boolean isDrained() {
    return log.isDrained();
  }

  boolean leads() {
    return log.leads();
  }

  List<Shard> shards() {
    return store.shards();
  }

  private void asLeader(Runnable action) {
    log.wake();
    if (log.leads()) {
      action.run();
    }
  }

  private void releaseHeld() {
    firstElection.cancel();
    while (!held.isEmpty()) {
      held.remove().run();
    }
  }

  private void resized(Shard shard) {
    if (log.leads()) {
      sizes.watch(shard);
    }
  }

  private void tellDirectory(ToDirectory message) {
    cluster.directory().forEach(server -> context.send(server, message));
  }

  private long replicatedBytes(Object data) {
    return data instanceof StoredCell cell ? cluster.bytes(cell) : Sized.of(data);
  }
}
