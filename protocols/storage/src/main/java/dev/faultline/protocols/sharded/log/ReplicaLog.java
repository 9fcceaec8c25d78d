package dev.faultline.protocols.sharded.log;

import dev.faultline.disk.NamedDisk;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftMessage;
import dev.faultline.protocols.raft.RaftMessage.AppendAccepted;
import dev.faultline.protocols.raft.RaftMessage.AppendEntries;
import dev.faultline.protocols.raft.RaftMessage.InstallSnapshot;
import dev.faultline.protocols.raft.Role;
import dev.faultline.protocols.replicated.LeaderProgram;
import dev.faultline.protocols.replicated.ReadMode;
import dev.faultline.protocols.replicated.StateMachine;
import dev.faultline.protocols.sharded.ShardAudit.OfLog;
import dev.faultline.protocols.sharded.ShardFact.LeadsReplicaSet;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.OfReplicaLog;
import dev.faultline.protocols.sharded.ShardMessage.Wake;
import dev.faultline.trace.Fact;
import dev.faultline.trace.GroupElection;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A node's replica of the log of one replica set.
 *
 * <p>An idle log hibernates, like a region of TiKV: the leader marks its heartbeats as idle, the
 * followers suspend their timers, and once they have confirmed that, so does the leader. A request
 * wakes the log, so the failure of a hibernating leader is noticed only then. Timers do not affect
 * Raft's safety.
 *
 * <p>The first node of the set is the preferred leader. It campaigns first, and other leaders hand
 * over to it once it has caught up.
 */
public final class ReplicaLog<O, R> implements EmbeddedRaftLog.Host {
  /** The heartbeat intervals without a request after which a leader begins to hibernate. */
  private static final int IDLE_HEARTBEATS = 2;

  /** A failed transfer blocks writes for an election timeout, so attempts are this far apart. */
  private static final int HEARTBEATS_BETWEEN_TRANSFERS = 40;

  private final Context<ShardMessage> context;
  private final List<NodeId> replicas;
  private final ToLongFunction<Object> sizes;
  private final SuspendableTimers timers;
  private final ApplyGate disk;
  private final EmbeddedRaftLog<O, R> log;

  /** By position in the replica set; empty unless this node leads. */
  private final List<FollowerProgress> followers = new ArrayList<>();

  private Runnable electionTimeout = () -> {};
  private Runnable heartbeatTimeout = () -> {};
  private @Nullable Drain drain;
  private int idleHeartbeats;
  private int heartbeatsUntilTransfer;
  private long commitAtLastHeartbeat;

  /** The state of a node that is shutting down. */
  private static final class Drain {
    final Runnable progressed;
    boolean hasChosenSuccessor;

    Drain(Runnable progressed) {
      this.progressed = progressed;
    }
  }

  /**
   * @param sizes returns the bytes that it takes to replicate an operation or a piece of a snapshot
   */
  public ReplicaLog(
      Context<ShardMessage> context,
      List<NodeId> replicas,
      InnerLog inner,
      StateMachine<O, R> machine,
      LeaderProgram program,
      ToLongFunction<Object> sizes) {
    this.context = context;
    this.replicas = replicas;
    this.sizes = sizes;
    this.timers = new SuspendableTimers(context);
    this.disk = new ApplyGate(new NamedDisk(replicas.toString(), context.disk()));
    // This writes only the fixed membership, so it can be repeated in every incarnation.
    inner.format(context.self(), disk);
    this.log = new EmbeddedRaftLog<>(context, disk, this, inner, machine, program);
  }

  /**
   * Recovers the log; with {@code campaign}, a preferred leader asks for pre-votes at once.
   *
   * <p>With leases, a replica that has just started refuses those for an election timeout. No lease
   * precedes the first term, so its election bypasses that wait.
   */
  public void start(boolean campaign, ReadMode reads) {
    log.start();
    if (campaign && isPreferred() && log.view().role() != Role.HALTED) {
      if (reads == ReadMode.LEASE && log.view().term() == 0) {
        log.campaign();
      } else {
        electionTimeout.run();
      }
    }
  }

  public boolean leads() {
    return !followers.isEmpty();
  }

  /** Returns whether this node is about to become the first leader of a new log. */
  public boolean awaitsFirstElection() {
    return isPreferred() && !leads() && log.view().lastIndex() == 0;
  }

  /** Returns the presumed leader, if that is another node. */
  public Optional<NodeId> hint() {
    return leads() ? Optional.empty() : log.view().leader();
  }

  /** See {@link EmbeddedRaftLog#submit}. */
  public void submit(O operation, Consumer<R> done, Runnable refused) {
    wake();
    log.submit(operation, done, refused);
  }

  /** Like {@link #submit}, but the result waits for this node's disk; see {@link ApplyGate}. */
  public void serve(O operation, boolean isWrite, Consumer<R> done, Runnable refused) {
    GatedResponse response = new GatedResponse(done);
    submit(operation, response, refused);
    if (isWrite) {
      response.syncs = disk.requestedSyncs();
    }
  }

  /** Passes a result on once this node's disk has completed {@code syncs} syncs. */
  private final class GatedResponse implements Consumer<R> {
    private final Consumer<R> done;
    long syncs;

    GatedResponse(Consumer<R> done) {
      this.done = done;
    }

    @Override
    public void accept(R result) {
      if (disk.isOpenAfter(syncs)) {
        done.accept(result);
        return;
      }
      disk.hold(syncs, () -> done.accept(result));
    }
  }

  /**
   * Hands the leadership to the first follower that turns out to be up to date. From now on this
   * node acknowledges no entries, so that no leader chooses it in turn.
   *
   * @param progressed runs whenever {@link #isDrained} may have changed
   */
  public void drain(Runnable progressed) {
    drain = new Drain(progressed);
    if (leads()) {
      resume();
      heartbeatTimeout.run();
    }
  }

  /** Returns whether the log no longer needs this node, as its leader or to elect the successor. */
  public boolean isDrained() {
    return replicas.size() == 1
        || (!leads() && (drain == null || !drain.hasChosenSuccessor || hint().isPresent()));
  }

  private void continueDrain(Drain current, NodeId from, RaftMessage message) {
    if (leads()
        && !current.hasChosenSuccessor
        && message instanceof AppendAccepted
        && follower(from).isLiveWith(commitAtLastHeartbeat)) {
      current.hasChosenSuccessor = true;
      handOver(from);
    }
    current.progressed.run();
  }

  private void handOver(NodeId successor) {
    context.report(new HandOverStarted(replicas, log.view().term(), drain != null));
    log.transferLeadership(successor);
  }

  /** Resumes the timers. A follower wakes its leader too, which it would otherwise depose. */
  public void wake() {
    if (timers.areSuspended()) {
      hint().ifPresent(leader -> context.send(leader, new Wake(replicas)));
    }
    resume();
  }

  private void resume() {
    idleHeartbeats = 0;
    timers.setSuspended(false);
  }

  public void receive(NodeId from, OfReplicaLog envelope) {
    RaftMessage message = envelope.content();
    if (leads()) {
      heard(follower(from), message, envelope.idle());
    }
    if (envelope.idle()
        && message instanceof AppendEntries append
        && isFromLeader(append)
        && !log.hasPending()) {
      timers.setSuspended(true);
    } else if (!(message instanceof AppendAccepted)) {
      resume();
    }
    log.receive(from, message);
    if (drain != null) {
      continueDrain(drain, from, message);
    }
  }

  private static void heard(FollowerProgress follower, RaftMessage message, boolean idle) {
    follower.heard(message, idle);
    if (follower.isProbed() && message instanceof RaftMessage.AppendRejected rejected) {
      follower.lacksEntriesFrom(rejected.firstIndex());
    }
  }

  private boolean isFromLeader(AppendEntries append) {
    return append.term() == log.server().term();
  }

  private boolean isPreferred() {
    return replicas.getFirst().equals(context.self());
  }

  private FollowerProgress follower(NodeId node) {
    return followers.get(replicas.indexOf(node));
  }

  private boolean isIdle() {
    return idleHeartbeats >= IDLE_HEARTBEATS;
  }

  @Override
  public Timer timer(String name, Runnable action) {
    if (name.endsWith("election timeout")) {
      electionTimeout = action;
    } else if (name.endsWith("heartbeat")) {
      heartbeatTimeout = () -> heartbeat(action);
      return timers.create(name, heartbeatTimeout);
    }
    return timers.create(name, action);
  }

  private void heartbeat(Runnable sendHeartbeats) {
    long lastIndex = log.server().lastIndex();
    long commitIndex = log.server().commitIndex();
    boolean handsOver = drain != null || preferLeader();
    commitAtLastHeartbeat = commitIndex;
    if (handsOver || log.hasPending() || commitIndex < lastIndex) {
      idleHeartbeats = 0;
    } else if (isIdle() && mayHibernate(lastIndex)) {
      timers.setSuspended(true);
    } else {
      idleHeartbeats++;
    }
    followers.forEach(follower -> follower.heartbeatSent(isIdle()));
    sendHeartbeats.run();
  }

  private boolean mayHibernate(long lastIndex) {
    for (NodeId node : replicas) {
      if (!node.equals(context.self()) && !follower(node).allowsHibernation(lastIndex)) {
        return false;
      }
    }
    return true;
  }

  /** Hands over to the preferred leader if it is ready; returns whether it recently tried to. */
  private boolean preferLeader() {
    if (heartbeatsUntilTransfer > 0) {
      heartbeatsUntilTransfer--;
      return true;
    }
    if (isPreferred() || !followers.getFirst().isLiveWith(commitAtLastHeartbeat)) {
      return false;
    }
    heartbeatsUntilTransfer = HEARTBEATS_BETWEEN_TRANSFERS;
    handOver(replicas.getFirst());
    return true;
  }

  @Override
  public void send(NodeId to, RaftMessage message) {
    if (!leads()) {
      if (drain == null || !(message instanceof AppendAccepted)) {
        context.send(to, new OfReplicaLog(message, replicas, timers.areSuspended(), 0));
      }
    } else if (!timers.areSuspended()) {
      long bytes =
          carriesData(message)
              ? ShardMessage.HEADER_BYTES + follower(to).charge(message, sizes)
              : 0;
      context.send(to, new OfReplicaLog(message, replicas, isIdle(), bytes));
      if (bytes == ShardMessage.HEADER_BYTES && message instanceof AppendEntries append) {
        // Entries queue for bandwidth, and a busy link must not look like a failed leader.
        send(to, withoutEntries(append));
      }
    }
  }

  private static AppendEntries withoutEntries(AppendEntries append) {
    return new AppendEntries(
        append.term(),
        append.disk(),
        append.previousIndex(),
        append.previousTerm(),
        List.of(),
        append.commitIndex(),
        append.round());
  }

  private static boolean carriesData(RaftMessage message) {
    return message instanceof AppendEntries append
        ? !append.entries().isEmpty()
        : message instanceof InstallSnapshot;
  }

  @Override
  public void report(Fact fact) {
    context.report(new OfLog<>(replicas, fact));
    GroupElection.of(replicas, fact).ifPresent(context::report);
    if (fact instanceof RaftFact.BecameLeader elected) {
      replicas.forEach(node -> followers.add(new FollowerProgress()));
      context.report(new LeadsReplicaSet(replicas, elected.term()));
    } else if (fact instanceof RaftFact.BecameFollower && leads()) {
      followers.clear();
      resume();
    }
  }
}
