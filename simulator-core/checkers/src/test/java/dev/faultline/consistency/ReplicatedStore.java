package dev.faultline.consistency;

import static dev.faultline.check.ConsistencyModel.MONOTONIC_READS;
import static dev.faultline.check.ConsistencyModel.MONOTONIC_WRITES;
import static dev.faultline.check.ConsistencyModel.READ_YOUR_WRITES;
import static dev.faultline.check.ConsistencyModel.WRITES_FOLLOW_READS;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A read-any, write-any store with the session manager of Terry et al. (PDIS 1994, section 4): a
 * session uses only replicas that have its read set or its write set, as its guarantee demands.
 */
final class ReplicatedStore {
  private static final int REPLICAS = 3;
  private static final int SESSIONS = 4;
  private static final int KEYS = 2;

  /** The source of the timestamps that order writes. */
  enum Clock {
    EXACT,
    LAMPORT,
    /** Can order a write before one that its replica already has. */
    SKEWED
  }

  private record Write(long timestamp, int id, Access access) {}

  private record Session(Set<Write> readSet, Set<Write> writeSet) {}

  private final ConsistencyModel guarantee;
  private final Clock clock;
  private final Random random;
  private final List<Operation> history = new ArrayList<>();
  private final List<TreeSet<Write>> replicas =
      Stream.generate(() ->
              new TreeSet<>(Comparator.comparingLong(Write::timestamp).thenComparingInt(Write::id)))
          .limit(REPLICAS)
          .toList();
  private final List<Session> sessions =
      Stream.generate(() -> new Session(new HashSet<>(), new HashSet<>())).limit(SESSIONS).toList();

  ReplicatedStore(ConsistencyModel guarantee, Clock clock, long seed) {
    this.guarantee = guarantee;
    this.clock = clock;
    random = new Random(Hash.mix(seed));
  }

  /** Runs one operation per nanosecond, and then reads each key at each converged replica. */
  List<Operation> run(int operations, boolean appends) {
    while (history.size() < operations) {
      if (random.nextInt(3) == 0) {
        replicas.get(random.nextInt(REPLICAS)).addAll(replicas.get(random.nextInt(REPLICAS)));
      }
      int process = random.nextInt(SESSIONS);
      int replica = random.nextInt(REPLICAS);
      int key = random.nextInt(KEYS);
      String value = history.size() + ";";
      if (random.nextInt(3) > 0) {
        tryRead(process, replica, key);
      } else if (appends && random.nextInt(4) > 0) {
        tryWrite(process, replica, new Access.Append(key, "+" + value));
      } else {
        tryWrite(process, replica, new Access.Write(key, value));
      }
    }
    for (int replica = 0; replica < REPLICAS; replica++) {
      replicas.forEach(replicas.get(replica)::addAll);
      for (int key = 0; key < KEYS; key++) {
        tryRead(replica, replica, key);
      }
    }
    return history;
  }

  private boolean admits(
      int process, int replica, ConsistencyModel needsReadSet, ConsistencyModel needsWriteSet) {
    Set<Write> log = replicas.get(replica);
    return (!guarantee.implies(needsReadSet) || log.containsAll(sessions.get(process).readSet()))
        && (!guarantee.implies(needsWriteSet) || log.containsAll(sessions.get(process).writeSet()));
  }

  private void tryRead(int process, int replica, Object key) {
    if (!admits(process, replica, MONOTONIC_READS, READ_YOUR_WRITES)) {
      return;
    }
    Object value = null;
    List<Write> relevant = new ArrayList<>();
    for (Write write : replicas.get(replica)) {
      if (write.access().key().equals(key)) {
        if (write.access() instanceof Access.Write) {
          relevant.clear();
        }
        relevant.add(write);
        value = StoreModel.apply(value, write.access());
      }
    }
    sessions.get(process).readSet().addAll(relevant);
    record(process, new Access.Read(key, value), new Outcome.Ok<>(true));
  }

  private void tryWrite(int process, int replica, Access access) {
    if (!admits(process, replica, WRITES_FOLLOW_READS, MONOTONIC_WRITES)) {
      return;
    }
    TreeSet<Write> log = replicas.get(replica);
    long timestamp =
        switch (clock) {
          case EXACT -> history.size();
          case LAMPORT -> log.isEmpty() ? 0 : log.last().timestamp() + 1;
          case SKEWED -> history.size() + 10L * replica;
        };
    Write write = new Write(timestamp, history.size(), access);
    log.add(write);
    Session session = sessions.get(process);
    session.writeSet().add(write);
    boolean timedOut = random.nextInt(20) == 0;
    record(process, access, timedOut ? new Outcome.Unknown<>() : new Outcome.Ok<>(true));
    if (timedOut) {
      session.readSet().clear();
      session.writeSet().clear();
    }
  }

  private void record(int process, Access access, Outcome<?> outcome) {
    long now = history.size();
    history.add(
        new Operation(
            now,
            NodeId.of("c" + process),
            process,
            new StoreModel.Request(List.of(access)),
            outcome,
            now,
            now,
            now));
  }
}
