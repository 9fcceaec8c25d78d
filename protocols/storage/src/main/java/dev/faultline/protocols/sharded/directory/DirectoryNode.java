package dev.faultline.protocols.sharded.directory;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftView;
import dev.faultline.protocols.raft.Role;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.sharded.Change;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.Lookup;
import dev.faultline.protocols.sharded.ShardMessage.OfDirectoryLog;
import dev.faultline.protocols.sharded.ShardMessage.Routes;
import dev.faultline.protocols.sharded.ShardMessage.RunPhase;
import dev.faultline.protocols.sharded.ShardMessage.ToDirectory;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.log.EmbeddedRaftLog;
import dev.faultline.protocols.sharded.placement.Interval;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A directory server. Any of them answers lookups, and the leader drives the changes. */
public final class DirectoryNode implements Node<ShardMessage>, LeaderProgram {
  private final Context<ShardMessage> context;
  private final ShardedClusterSetup cluster;
  private final ShardDirectoryStateMachine directory;
  private final EmbeddedRaftLog<ToDirectory, Optional<ShardMessage>> log;
  private final Set<ToDirectory> committing = new HashSet<>();
  private final Timer retry;
  private boolean leads;

  public DirectoryNode(Context<ShardMessage> context, ShardedClusterSetup cluster) {
    this.context = context;
    this.cluster = cluster;
    directory =
        new ShardDirectoryStateMachine(cluster, context.topology(), context::report, this::drive);
    log =
        new EmbeddedRaftLog<>(
            context,
            context.disk(),
            new LogHost(context),
            cluster.log(cluster.directory()),
            directory,
            this);
    retry = context.timer("repeat phases", this::driveAll);
  }

  @Override
  public void start() {
    context.report(cluster.started(context));
    log.start();
  }

  @Override
  public void receive(NodeId from, ShardMessage message) {
    if (message instanceof OfDirectoryLog(RaftMessage content)) {
      log.receive(from, content);
    } else if (message instanceof Lookup(int group, Interval interval)) {
      context.send(from, new Routes(directory.catalog().routes().overlapping(group, interval)));
    } else if (message instanceof ToDirectory command && leads && committing.add(command)) {
      log.submit(
          command,
          response -> {
            committing.remove(command);
            response.ifPresent(found -> context.send(from, found));
          },
          () -> committing.remove(command));
    }
  }

  @Override
  public void begin() {
    leads = true;
    driveAll();
  }

  @Override
  public void end() {
    leads = false;
    retry.cancel();
  }

  private void driveAll() {
    directory.catalog().changes().forEach(this::drive);
  }

  private void drive(Change change) {
    if (!leads) {
      return;
    }
    send(change.executor(), change);
    if (change.phase() == Phase.DISCARD) {
      send(change.source().replicas(), change); // which stops sending
    }
    if (!retry.isRunning()) {
      retry.restart(cluster.retryInterval());
    }
  }

  /** Sends to all replicas, which finds the leader and wakes the others if it has failed. */
  private void send(List<NodeId> replicas, Change change) {
    replicas.forEach(node -> context.send(node, new RunPhase(replicas, change)));
  }

  private record LogHost(Context<ShardMessage> context) implements EmbeddedRaftLog.Host {
    @Override
    public void send(NodeId to, RaftMessage message) {
      context.send(to, new OfDirectoryLog(message));
    }

    @Override
    public Timer timer(String name, Runnable action) {
      return context.timer(name, action);
    }

    @Override
    public void report(Fact fact) {
      context.report(fact);
    }
  }

  private record View(Role role, long term, List<NodeId> members, List<Change> changes) {}

  @Override
  public Record view() {
    RaftView raft = log.view();
    return new View(raft.role(), raft.term(), directory.members(), directory.catalog().changes());
  }
}
