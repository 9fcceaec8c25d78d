package dev.faultline.growth;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Generates histories of a store with one log of writes, whose reads may lag behind the log. */
public final class KvStore {
  private static final int MAX_LAG = 50;
  private static final int REPEATED_VALUES = 5;

  /** What a read returns. */
  public enum Reads {
    /** The latest write. */
    LINEARIZABLE,
    /** A prefix of the log that holds all that the session has read and written. */
    SEQUENTIAL,
    /** A prefix that holds what the session has read, and the session's own later writes. */
    CAUSAL,
    /** Any recent prefix, which violates every model but eventual convergence. */
    STALE,
    /** The latest write, except for one stale read near the end. */
    ONCE_STALE
  }

  /** What the clients do. */
  public enum Load {
    /** Each reads and writes unique values. One operation in a hundred times out. */
    MIXED,
    /** Half of them only write, and the others only read. Nothing times out. */
    SEPARATE_WRITERS,
    /** Each reads, writes and compares five values, as in Jepsen's tests of registers. */
    FEW_VALUES
  }

  private final Reads reads;
  private final Load load;
  private final int clients;
  private final int keys;
  private final Random random = new Random(1);
  private final List<Operation> history = new ArrayList<>();

  /** The values of each key, by the number of the operation that wrote them. */
  private final Map<String, TreeMap<Integer, Optional<String>>> log = new HashMap<>();

  private final Map<String, Integer> lastOwnWrite = new HashMap<>();
  private final int[] prefixes;
  private final long[] busyUntil;
  private final long[] processes;

  private KvStore(Reads reads, Load load, int clients, int keys) {
    this.reads = reads;
    this.load = load;
    this.clients = clients;
    this.keys = keys;
    prefixes = new int[clients];
    busyUntil = new long[clients];
    processes = LongStream.range(0, clients).toArray();
  }

  public static List<Operation> history(int size, Reads reads, Load load, int clients, int keys) {
    KvStore store = new KvStore(reads, load, clients, keys);
    store.run(size);
    if (reads == Reads.ONCE_STALE) {
      store.readOverwrittenValue();
    }
    return store.history;
  }

  /** Returns a history with stale reads, after which each client reads each key's last value. */
  static List<Operation> settledHistory(int size, int keys) {
    KvStore store = new KvStore(Reads.STALE, Load.MIXED, 10, keys);
    store.run(size);
    store.readAllKeys();
    return store.history;
  }

  private void run(int size) {
    while (history.size() < size) {
      runOperation();
    }
  }

  private void readAllKeys() {
    for (int key = 0; key < keys; key++) {
      KvResult found = new KvResult.Found(versions("k" + key).lastEntry().getValue());
      for (int client = 0; client < clients; client++) {
        record(client, new KvOperation.Get("k" + key), found, false);
      }
    }
  }

  private void runOperation() {
    int now = history.size();
    int client = random.nextInt(clients);
    while (busyUntil[client] > now) {
      client = random.nextInt(clients);
    }
    String key = "k" + random.nextInt(keys);
    boolean writes = load == Load.SEPARATE_WRITERS ? client % 2 == 0 : random.nextBoolean();
    boolean timesOut = load == Load.MIXED && random.nextInt(100) == 0;
    String value = value();
    if (!writes) {
      KvResult found = new KvResult.Found(read(client, key));
      record(client, new KvOperation.Get(key), found, timesOut);
    } else if (load == Load.FEW_VALUES && random.nextBoolean()) {
      String expected = value();
      boolean matches = versions(key).lastEntry().getValue().equals(Optional.of(expected));
      prefixes[client] = now;
      if (matches) {
        write(client, key, value);
      }
      KvResult swapped = new KvResult.Swapped(matches);
      record(client, new KvOperation.CompareAndSet(key, expected, value), swapped, timesOut);
    } else {
      write(client, key, value);
      record(client, new KvOperation.Put(key, value), new KvResult.Written(), timesOut);
    }
  }

  /** Adds a session that writes a key twice, and then reads the first value. */
  private void readOverwrittenValue() {
    for (String value : List.of("old", "new")) {
      record(0, new KvOperation.Put("k0", value), new KvResult.Written(), false);
    }
    record(0, new KvOperation.Get("k0"), new KvResult.Found(Optional.of("old")), false);
  }

  private String value() {
    return "v" + (load == Load.FEW_VALUES ? random.nextInt(REPEATED_VALUES) : history.size());
  }

  private Optional<String> read(int client, String key) {
    int now = history.size();
    int lagging = Math.max(0, now - random.nextInt(MAX_LAG));
    prefixes[client] = Math.max(prefixes[client], lagging);
    int visible =
        switch (reads) {
          case LINEARIZABLE, ONCE_STALE -> now;
          case SEQUENTIAL -> prefixes[client];
          case CAUSAL -> Math.max(prefixes[client], lastOwnWrite.getOrDefault(client + key, 0));
          case STALE -> lagging;
        };
    return versions(key).floorEntry(visible).getValue();
  }

  private void write(int client, String key, String value) {
    int now = history.size();
    versions(key).put(now, Optional.of(value));
    lastOwnWrite.put(client + key, now);
    if (reads == Reads.SEQUENTIAL) {
      prefixes[client] = now;
    }
  }

  private TreeMap<Integer, Optional<String>> versions(String key) {
    return log.computeIfAbsent(key, absent -> new TreeMap<>(Map.of(-1, Optional.empty())));
  }

  /** Records an operation whose interval contains its place in the log. */
  private void record(int client, Record request, KvResult result, boolean timesOut) {
    long now = history.size();
    long invoked = Math.max(busyUntil[client], now - random.nextInt(clients));
    busyUntil[client] = Math.max(invoked, now) + 1 + random.nextInt(clients / 2);
    history.add(
        new Operation(
            now,
            NodeId.of("c" + client),
            processes[client],
            request,
            timesOut ? new Outcome.Unknown<>() : new Outcome.Ok<>(result),
            invoked,
            invoked,
            busyUntil[client] - 1));
    processes[client] += timesOut ? clients : 0;
  }
}
