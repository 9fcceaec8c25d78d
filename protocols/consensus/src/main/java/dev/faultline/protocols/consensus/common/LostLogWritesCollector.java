package dev.faultline.protocols.consensus.common;

import dev.faultline.figures.LostWritesMetricCollector;
import dev.faultline.figures.Measurements;
import dev.faultline.figures.Metric;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.protocols.replicated.ChangedNothing;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Leadership;
import dev.faultline.trace.Wiped;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Counts the acknowledged writes that a replicated log has lost: those that no server has in its
 * log or its state machine at the end of the run, and those in whose place the leader has executed
 * another command. It relies on none of the log's safety properties. Subclasses translate the facts
 * of their protocol.
 *
 * <p>What a disk has kept shows only when its server restarts, so the count is a lower bound if a
 * write may be left only on a server that is down.
 */
public abstract class LostLogWritesCollector implements LostWritesMetricCollector {
  private static final Metric LOST =
      new Metric("lostWrites", "acknowledged writes lost", MetricUnit.COUNT);

  /** A state machine's state, as the list of the commands that led to it, newest first. */
  private static final class State {
    private static final State EMPTY = new State(null, 0, new Command.NoOp());

    private final @Nullable State previous;
    private final long index;
    private final Command command;

    State(@Nullable State previous, long index, Command command) {
      this.previous = previous;
      this.index = index;
      this.command = command;
    }
  }

  private record Entry(long term, Command command) {}

  private record SnapshotId(long index, long digest) {}

  private record CommandId(Session session, long sequence) {}

  private static final class Server {
    private final NavigableMap<Long, Entry> log = new TreeMap<>();
    private State state = State.EMPTY;
    private boolean isRunning;

    /** Up to this index, the server may have entries that {@link #log} does not show. */
    private long unknownUpTo;

    /** Entries that replaced executed ones are left out, because they will not be executed. */
    Set<Command> commands() {
      Set<Command> commands = new HashSet<>();
      log.tailMap(state.index, false).values().forEach(entry -> commands.add(entry.command()));
      for (State each = state; each != null; each = each.previous) {
        commands.add(each.command);
      }
      return commands;
    }

    boolean mayHave(long index) {
      return index <= unknownUpTo
          && (!isRunning || (index > state.index && !log.containsKey(index)));
    }
  }

  private final List<NodeId> otherStores;
  private final boolean leadersAreComplete;
  private final Map<NodeId, Server> servers = new LinkedHashMap<>();
  private final Map<SnapshotId, State> snapshots = new HashMap<>();
  private final Map<CommandId, Write> executed = new HashMap<>();

  /** The latest state that any server had at each index; servers that agree share it. */
  private final Map<Long, State> states = new HashMap<>();

  /** The index at which each acknowledged write took effect. */
  private final Map<Write, Long> acknowledged = new LinkedHashMap<>();

  private long highestIndex;
  private long highestTerm;

  /** The leader of the highest term; null once it has crashed. */
  private @Nullable Server leader;

  /** Whether servers have executed different commands at one index. */
  private boolean hasDiverged;

  /** Why the count is a lower bound, whatever the servers have. */
  private Optional<String> caveat = Optional.empty();

  /**
   * @param otherStores the nodes that acknowledge writes outside the log, which are not counted
   * @param leadersAreComplete whether a leader must have every committed entry, and will overwrite
   *     those that it lacks
   */
  protected LostLogWritesCollector(List<NodeId> otherStores, boolean leadersAreComplete) {
    this.otherStores = List.copyOf(otherStores);
    this.leadersAreComplete = leadersAreComplete;
  }

  /** Translates a fact of the protocol into calls of the protected methods; ignores other facts. */
  protected abstract void translate(Fact fact, NodeId node);

  @Override
  public final void on(Fact fact, NodeId node, long time) {
    switch (fact) {
      case Crashed crashed -> crashed(node);
      case Wiped wiped -> servers.remove(node);
      case ChangedNothing(Session session, long sequence) ->
          acknowledged.remove(executed.get(new CommandId(session, sequence)));
      case Leadership elected when servers.containsKey(node) && elected.term() >= highestTerm -> {
        highestTerm = elected.term();
        leader = server(node);
      }
      default -> translate(fact, node);
    }
  }

  private void crashed(NodeId node) {
    Server server = servers.get(node);
    if (server != null && server.isRunning) {
      server.isRunning = false;
      server.unknownUpTo = highestIndex;
      leader = leader == server ? null : leader;
    }
    if (otherStores.contains(node)) {
      caveat =
          Optional.of(
              node
                  + " crashed, and it keeps writes outside the replicated log, whose loss is not counted");
    }
  }

  private Server server(NodeId node) {
    return servers.computeIfAbsent(node, unused -> new Server());
  }

  /** A server restarted with an empty state machine, and a log that ends at this index. */
  protected final void recovered(NodeId node, long lastIndex) {
    Server server = server(node);
    server.isRunning = true;
    server.state = State.EMPTY;
    server.unknownUpTo = lastIndex;
    truncated(node, lastIndex + 1);
  }

  /** Like {@link #recovered(NodeId, long)}, for a log that its last index and term identify. */
  protected final void recovered(NodeId node, long lastIndex, long lastTerm) {
    recovered(node, lastIndex);
    NavigableMap<Long, Entry> log = server(node).log;
    Entry last = log.get(lastIndex);
    if (last == null || last.term() != lastTerm) {
      // A truncation or a snapshot was not durable, and earlier entries are back.
      log.clear();
    }
  }

  /** Some server may store an entry at this index from now on. */
  protected final void proposed(long index) {
    highestIndex = Math.max(highestIndex, index);
  }

  protected final void stored(NodeId node, long index, long term, Command command) {
    proposed(index);
    server(node).log.put(index, new Entry(term, command));
  }

  protected final void truncated(NodeId node, long fromIndex) {
    Server server = server(node);
    server.log.tailMap(fromIndex, true).clear();
    server.unknownUpTo = Math.min(server.unknownUpTo, fromIndex - 1);
  }

  protected final void executed(NodeId node, long index, Command command) {
    Server server = server(node);
    State state = states.get(index);
    if (state == null || state.previous != server.state || !state.command.equals(command)) {
      hasDiverged |= state != null && !state.command.equals(command);
      state = new State(server.state, index, command);
      states.put(index, state);
    }
    server.state = state;
    if (command instanceof Write write) {
      executed.put(new CommandId(write.session(), write.sequence()), write);
    }
  }

  protected final void acknowledged(Session session, long sequence, long index) {
    Write write = executed.get(new CommandId(session, sequence));
    if (write != null) {
      acknowledged.put(write, index);
    }
  }

  protected final void tookSnapshot(NodeId node, long index, long digest) {
    Server server = server(node);
    snapshots.putIfAbsent(new SnapshotId(index, digest), server.state);
    server.log.headMap(index, true).clear();
  }

  /** A server replaced its state with a snapshot, from its disk or from another server. */
  protected final void restoredSnapshot(NodeId node, long index, long digest) {
    Server server = server(node);
    State state = snapshots.get(new SnapshotId(index, digest));
    if (state == null) {
      caveat =
          Optional.of(
              node + " restored a snapshot of unknown contents: no server reported taking it");
    }
    server.state = state == null ? states.getOrDefault(index, State.EMPTY) : state;
    server.log.headMap(index, true).clear();
  }

  @Override
  public final List<Metric> metrics() {
    return List.of(LOST);
  }

  @Override
  public final Metric lostWrites() {
    return LOST;
  }

  @Override
  public final Measurements measure(long end) {
    return new Measurements(List.of(count()), List.of());
  }

  private MetricValue count() {
    if (acknowledged.isEmpty()) {
      return LOST.unmeasured("no write was acknowledged");
    }
    Map<Server, Set<Command>> running = new LinkedHashMap<>();
    servers.values().stream()
        .filter(server -> server.isRunning)
        .forEach(server -> running.put(server, server.commands()));
    long lost = 0;
    Optional<String> doubt = caveat;
    for (Map.Entry<Write, Long> each : acknowledged.entrySet()) {
      long index = each.getValue();
      List<Server> lacking =
          running.keySet().stream()
              .filter(server -> !running.getOrDefault(server, Set.of()).contains(each.getKey()))
              .toList();
      Optional<String> unknown;
      if (leader != null && lacking.contains(leader) && leader.state.index >= index) {
        lost++;
        unknown = Optional.empty();
      } else if (lacking.size() < running.size()) {
        unknown = whyACopyMayNotSuffice(index, lacking);
      } else {
        unknown = whyACopyMayExist(index);
        lost += unknown.isEmpty() ? 1 : 0;
      }
      doubt = doubt.isPresent() ? doubt : unknown;
    }
    return doubt.isPresent() ? LOST.atLeast(lost, doubt.get()) : LOST.exactly(lost);
  }

  private Optional<String> whyACopyMayNotSuffice(long index, List<Server> lacking) {
    boolean leaderHasIt = leader != null && !lacking.contains(leader);
    if (leadersAreComplete && leader != null && !leaderHasIt && !leader.mayHave(index)) {
      return Optional.of(
          "the leader lacks acknowledged writes that other servers still have, and may yet overwrite them");
    }
    boolean dependsOnNextLeader =
        !leaderHasIt || lacking.stream().anyMatch(server -> server.state.index >= index);
    return hasDiverged && dependsOnNextLeader
        ? Optional.of(
            "servers executed different commands at one log index, so the loss depends on the next leader")
        : Optional.empty();
  }

  private Optional<String> whyACopyMayExist(long index) {
    return servers.entrySet().stream()
        .filter(server -> server.getValue().mayHave(index))
        .findFirst()
        .map(server ->
            "some writes may be left only on "
                + server.getKey()
                + (server.getValue().isRunning
                    ? ", which has not executed its log since its restart"
                    : ", which is down at the end"));
  }
}
