package dev.faultline.protocols.sharded.server;

import dev.faultline.node.Context;
import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.ReplicaState;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Ingest;
import dev.faultline.protocols.sharded.ShardMessage.Ingested;
import dev.faultline.protocols.sharded.ShardMessage.PhaseDone;
import dev.faultline.protocols.sharded.ShardMessage.RunPhase;
import dev.faultline.protocols.sharded.ShardMessage.ToReplica;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.log.ReplicaLog;
import dev.faultline.protocols.sharded.placement.Shard;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries out the directory's changes on the leader of a replica set. */
final class ShardChangeExecutor {
  private final Context<ShardMessage> context;
  private final ShardedClusterSetup cluster;
  private final ShardStore store;
  private final ReplicaLog<ToReplica, ?> log;
  private final Consumer<PhaseDone> directory;
  private final Map<Integer, ShardSender> senders = new TreeMap<>();

  /** The changes and chunk ids that are in the log and not committed yet; retries skip them. */
  private final Set<Record> committing = new HashSet<>();

  ShardChangeExecutor(
      Context<ShardMessage> context,
      ShardedClusterSetup cluster,
      ShardStore store,
      ReplicaLog<ToReplica, ?> log,
      Consumer<PhaseDone> directory) {
    this.context = context;
    this.cluster = cluster;
    this.store = store;
    this.log = log;
    this.directory = directory;
  }

  void run(RunPhase command) {
    Change change = command.change();
    Runnable done =
        () -> directory.accept(new PhaseDone(change.number(), change.phase(), change.copiedUpTo()));
    switch (change.phase()) {
      case COPY -> send(change);
      case FENCE -> commit(change, command, () -> send(change));
      case ACTIVATE ->
          cluster.rules().commitAndAcknowledge(then -> commit(change, command, then), done);
      case DELETE, DISCARD, RESHAPE -> {
        stopEarlierSender(change);
        if (command.replicas().equals(change.executor())) {
          commit(change, command, done);
        }
      }
    }
  }

  void ingest(NodeId source, Ingest chunk) {
    cluster
        .rules()
        .commitAndAcknowledge(
            then -> commit(chunk.chunk(), chunk, then),
            () -> context.send(source, new Ingested(chunk.chunk())));
  }

  Optional<ShardSender> sender(Shard shard) {
    return Optional.ofNullable(senders.get(shard.id()));
  }

  void stop() {
    senders.values().forEach(ShardSender::stop);
    senders.clear();
  }

  private void commit(Record key, ToReplica command, Runnable then) {
    if (committing.add(key)) {
      log.submit(
          command,
          result -> {
            committing.remove(key);
            then.run();
          },
          () -> committing.remove(key));
    }
  }

  private void send(Change move) {
    stopEarlierSender(move);
    sender(move.source()).ifPresentOrElse(ShardSender::reportIfFinished, () -> startSender(move));
  }

  /** Does nothing until this node has applied the arrival of the whole shard. */
  private void startSender(Change move) {
    store
        .replica(move.source())
        .filter(replica -> replica.state() != ReplicaState.INCOMING)
        .ifPresent(replica -> {
          ShardSender sender = new ShardSender(context, cluster, move, replica, directory);
          senders.put(move.source().id(), sender);
          sender.start();
        });
  }

  private void stopEarlierSender(Change change) {
    sender(change.source())
        .filter(sender -> sender.precedes(change))
        .ifPresent(sender -> {
          sender.stop();
          senders.remove(change.source().id());
        });
  }
}
