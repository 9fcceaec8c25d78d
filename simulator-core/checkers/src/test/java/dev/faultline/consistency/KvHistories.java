package dev.faultline.consistency;

import static java.util.Objects.requireNonNull;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.service.KvModel;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Histories of the service {@code kv}. */
final class KvHistories {
  private KvHistories() {}

  /**
   * Parses operations such as {@code A put x 1; B get x -; B cas x 1 2 unknown}. The first runs
   * from 0 to 5, the second from 10 to 15, and so on.
   */
  static List<Operation> parse(String text) {
    return followedBy(List.of(), text);
  }

  static List<Operation> followedBy(List<Operation> prefix, String text) {
    List<Operation> history = new ArrayList<>(prefix);
    for (String step : text.split(";", -1)) {
      String[] words = step.strip().split(" ", -1);
      Record request =
          switch (words[1]) {
            case "get" -> new KvOperation.Get(words[2]);
            case "put" -> new KvOperation.Put(words[2], words[3]);
            case "append" -> new KvOperation.Append(words[2], words[3]);
            default -> new KvOperation.CompareAndSet(words[2], words[3], words[4]);
          };
      Outcome<?> outcome =
          switch (words[words.length - 1]) {
            case "unknown" -> new Outcome.Unknown<>();
            case "failed" -> new Outcome.Failed<>("refused");
            case "mismatch" -> new Outcome.Ok<>(new KvResult.Swapped(false));
            default -> result(request, Optional.of(words[3]).filter(value -> !value.equals("-")));
          };
      long time = 10L * history.size();
      history.add(
          new Operation(
              history.size(),
              NodeId.of(words[0]),
              words[0].charAt(0) - 'A',
              request,
              outcome,
              time,
              time,
              time + 5));
    }
    return history;
  }

  /**
   * Runs a store with one log of writes, whose reads lag by up to {@code maxLag} operations.
   *
   * @param sticky whether a session's view never moves back, which gives sequential consistency
   */
  static List<Operation> laggingReads(
      long seed, int size, int clients, int keys, int maxLag, boolean sticky) {
    Random random = new Random(Hash.mix(seed));
    Map<String, TreeMap<Integer, Optional<String>>> versions = new HashMap<>();
    Map<String, String> lastWritten = new HashMap<>();
    int[] views = new int[clients];
    long[] free = new long[clients];
    long[] processes = LongStream.range(0, clients).toArray();
    List<Operation> history = new ArrayList<>();
    for (int id = 0; id < size; id++) {
      int client = random.nextInt(clients);
      while (free[client] > id) {
        client = random.nextInt(clients);
      }
      String key = "k" + random.nextInt(keys);
      KvOperation request =
          request(random, key, lastWritten.getOrDefault(client + key, "none"), "v" + id);
      boolean reads = request instanceof KvOperation.Get;
      views[client] =
          reads ? Math.max(sticky ? views[client] : 0, id - random.nextInt(maxLag + 1)) : id;
      var log =
          versions.computeIfAbsent(key, absent -> new TreeMap<>(Map.of(-1, Optional.empty())));
      Optional<String> value = requireNonNull(log.floorEntry(views[client])).getValue();
      boolean unknown = random.nextInt(100) == 0;
      if (!reads && (!unknown || random.nextBoolean())) {
        log.put(id, new KvModel().stepUnseen(value, request));
        lastWritten.put(client + key, "v" + id);
      }
      long invoked = Math.max(free[client], id - random.nextInt(clients));
      free[client] = (long) id + random.nextInt(clients);
      history.add(
          new Operation(
              id,
              NodeId.of("c" + client),
              processes[client],
              (Record) request,
              unknown ? new Outcome.Unknown<>() : result((Record) request, value),
              invoked,
              invoked,
              free[client]));
      processes[client] += unknown ? clients : 0;
    }
    return history;
  }

  private static KvOperation request(Random random, String key, String expected, String value) {
    return switch (random.nextInt(20)) {
      case 0 -> new KvOperation.Append(key, value);
      case 1, 2 -> new KvOperation.CompareAndSet(key, expected, value);
      case 3, 4, 5, 6, 7 -> new KvOperation.Put(key, value);
      default -> new KvOperation.Get(key);
    };
  }

  private static Outcome<KvResult> result(Record request, Optional<String> value) {
    return new Outcome.Ok<>(
        switch (request) {
          case KvOperation.Get get -> new KvResult.Found(value);
          case KvOperation.CompareAndSet cas ->
              new KvResult.Swapped(value.equals(Optional.of(cas.expected())));
          default -> new KvResult.Written();
        });
  }
}
