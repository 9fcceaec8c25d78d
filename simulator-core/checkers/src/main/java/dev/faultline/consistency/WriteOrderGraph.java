package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.CAUSAL;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.graph.Digraph;
import dev.faultline.graph.StronglyConnectedComponents;
import dev.faultline.values.BinarySearch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The constraints that a session guarantee or causal consistency puts on the order of writes.
 *
 * <p>An event has two vertices: its view, which is what it reads, and its effect. A path between
 * effects orders two writes. A path of {@linkplain #isCausal causal} edges from an effect to a view
 * shows why a read must reflect a write.
 */
final class WriteOrderGraph {
  /** The reason for an edge. */
  enum Kind {
    SESSION,
    READS_FROM,
    /** The target's session read the source, and then overwrote it. */
    OVERWRITES,
    /** A read returned the text of the source before that of the target. */
    APPENDS,
    /** A read that had to reflect the source returned the target: cf of Bouajjani et al. */
    CONFLICT
  }

  private static final List<Kind> KINDS = List.of(Kind.values());

  final Digraph graph;
  final ReadsFromRelation readsFrom;
  final ConsistencyModel model;
  private final ReadWriteHistory history;
  private final int causalEdges;
  private final BitSet ignored = new BitSet();

  /** Creates the graph with its causal edges. */
  WriteOrderGraph(ReadsFromRelation readsFrom, ConsistencyModel model) {
    this.readsFrom = readsFrom;
    this.model = model;
    history = readsFrom.history;
    graph = new Digraph(2 * history.events().size());
    history.events().forEach(this::addSessionEdges);
    if (model != READ_YOUR_WRITES) {
      history.keys.forEach(this::addReadsFromEdges);
    }
    causalEdges = graph.edges();
  }

  static int view(HistoryEvent event) {
    return 2 * event.index();
  }

  static int effect(HistoryEvent event) {
    return 2 * event.index() + 1;
  }

  private void addSessionEdges(HistoryEvent event) {
    if (model.implies(WRITES_FOLLOW_READS)) {
      add(view(event), effect(event), Kind.SESSION, 0);
    }
    HistoryEvent next = history.sessions.next(event);
    if (next != null) {
      add(view(event), view(next), Kind.SESSION, 0);
      if (model.implies(READ_YOUR_WRITES)) {
        add(effect(event), view(next), Kind.SESSION, 0);
      } else if (model == MONOTONIC_WRITES) {
        add(effect(event), effect(next), Kind.SESSION, 0);
      }
    }
  }

  /** Adds an edge for the first time that each session reads each update. */
  private void addReadsFromEdges(KeyHistory key) {
    int[] lastReader = new int[key.updates.size()];
    Arrays.fill(lastReader, -1);
    List<ReadAccess> bySession = new ArrayList<>(key.reads);
    bySession.sort(Comparator.comparingInt(read -> read.event().session()));
    for (ReadAccess read : bySession) {
      for (WriteAccess update : readsFrom.observedBy(read)) {
        if (lastReader[key.offset(update)] != read.event().session()) {
          lastReader[key.offset(update)] = read.event().session();
          add(effect(update.event()), view(read.event()), Kind.READS_FROM, read.id());
        }
      }
    }
  }

  /** Adds what is known or assumed about the order of each register's writes. */
  void addVersionOrder(ReplicaAssumptions assumptions) {
    List<KeyHistory> registers = history.keys.stream().filter(key -> !key.isSet()).toList();
    if (model != CAUSAL && assumptions == ReplicaAssumptions.ALL) {
      registers.forEach(this::addOverwrites);
    }
    int firstAppend = graph.edges();
    registers.forEach(this::addAppends);
    if (model != CAUSAL && graph.edges() > firstAppend) {
      // Appends that contradict the other edges are no evidence against this guarantee.
      StronglyConnectedComponents components = new StronglyConnectedComponents(graph);
      IntStream.range(firstAppend, graph.edges())
          .filter(edge -> isOnCycle(edge, components))
          .forEach(ignored::set);
    }
  }

  private void addOverwrites(KeyHistory key) {
    for (int i = 1; i < key.updates.size(); i++) {
      HistoryEvent earlier = key.updates.get(i - 1).event();
      HistoryEvent later = key.updates.get(i).event();
      if (earlier.precedesInSession(later)) {
        add(effect(earlier), effect(later), Kind.SESSION, 0);
      }
    }
    for (ReadAccess read : key.reads) {
      HistoryEvent writer = nextWriter(read);
      if (writer != null && (model == READ_YOUR_WRITES || writer.index() == read.event().index())) {
        readsFrom
            .observedBy(read)
            .forEach(update -> order(update.event(), writer, Kind.OVERWRITES, read));
      }
    }
  }

  /** Returns the first event of a read's session, from the read on, that writes its key. */
  private static @Nullable HistoryEvent nextWriter(ReadAccess read) {
    List<WriteAccess> updates = read.key().updates;
    HistoryEvent reader = read.event();
    int next =
        BinarySearch.countWhile(
            updates,
            update ->
                update.event().session() < reader.session()
                    || update.event().precedesInSession(reader));
    return next < updates.size() && updates.get(next).event().session() == reader.session()
        ? updates.get(next).event()
        : null;
  }

  private void addAppends(KeyHistory key) {
    int[] lastPredecessor = new int[key.updates.size()];
    Arrays.fill(lastPredecessor, -1);
    for (ReadAccess read : key.reads) {
      WritesObservedByRead sources = readsFrom.of(read);
      if (sources == null) {
        continue;
      }
      WriteAccess before = sources.base();
      for (WriteAccess append : sources.additions()) {
        if (before != null && lastPredecessor[key.offset(append)] != before.id()) {
          lastPredecessor[key.offset(append)] = before.id();
          order(before.event(), append.event(), Kind.APPENDS, read);
        }
        before = model == CAUSAL ? append : before;
      }
    }
  }

  /** Orders two writes, on the evidence of a read. */
  void order(HistoryEvent earlier, HistoryEvent later, Kind kind, ReadAccess evidence) {
    add(effect(earlier), effect(later), kind, evidence.id());
  }

  private void add(int source, int target, Kind kind, int readId) {
    graph.addEdge(source, target, readId * KINDS.size() + KINDS.indexOf(kind));
  }

  boolean hasCycle() {
    return new StronglyConnectedComponents(graph, this::isValid).hasCycle();
  }

  private boolean isOnCycle(int edge, StronglyConnectedComponents components) {
    return components.of(graph.source(edge)) == components.of(graph.target(edge));
  }

  boolean isValid(int edge) {
    return !ignored.get(edge);
  }

  boolean isCausal(int edge) {
    return edge < causalEdges;
  }

  Kind kind(int edge) {
    return KINDS.get(graph.label(edge) % KINDS.size());
  }

  /** Returns the read behind an edge that is not of the kind {@code SESSION}. */
  ReadAccess evidence(int edge) {
    return history.reads.get(graph.label(edge) / KINDS.size());
  }

  HistoryEvent source(int edge) {
    return history.events().get(graph.source(edge) / 2);
  }

  HistoryEvent target(int edge) {
    return history.events().get(graph.target(edge) / 2);
  }
}
