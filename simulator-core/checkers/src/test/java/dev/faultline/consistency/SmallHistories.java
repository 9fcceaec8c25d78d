package dev.faultline.consistency;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Random histories of a {@link StoreModel}, in which each operation sees some earlier writes. */
enum SmallHistories {
  REGISTERS,
  REPEATED_VALUES,
  APPENDS,
  /** Each process reads a key and then appends to it. */
  RELAYS,
  TRANSACTIONS,
  SETS,
  COUNTERS;

  private static final int MAX_WRITES = 4;

  List<Operation> generate(long seed) {
    Random random = new Random(Hash.mix(seed));
    int keys = this == TRANSACTIONS ? 2 : this == RELAYS ? 1 : 1 + random.nextInt(2);
    int processes = this == RELAYS ? 5 : 2 + random.nextInt(2);
    boolean atomic = random.nextInt(5) == 0;
    List<Operation> history = new ArrayList<>();
    List<List<Access>> log = new ArrayList<>();
    long[] free = new long[processes];
    long[] generation = new long[processes];
    for (int id = 0, writes = 0; id < 8; id++) {
      boolean isWrite =
          writes < MAX_WRITES && (this == RELAYS ? id % 2 == 0 : random.nextInt(7) >= id);
      writes += isWrite ? 1 : 0;
      List<Access> accesses = accesses(random, id, keys, isWrite, view(log, atomic, random));
      Outcome<?> outcome =
          switch (random.nextInt(20)) {
            case 0 -> new Outcome.Failed<>("refused");
            case 1, 2 -> new Outcome.Unknown<>();
            default -> new Outcome.Ok<>(true);
          };
      if (outcome instanceof Outcome.Ok || random.nextBoolean()) {
        log.add(accesses);
      }
      int client = this == RELAYS ? (id + 1) / 2 : random.nextInt(processes);
      long invoked = Math.max(free[client], 2L * id);
      free[client] = invoked + random.nextInt(4);
      history.add(
          new Operation(
              id,
              NodeId.of("c" + client),
              client + 10 * generation[client],
              new StoreModel.Request(accesses),
              outcome,
              invoked,
              invoked,
              free[client]));
      generation[client] += outcome instanceof Outcome.Unknown ? 1 : 0;
    }
    return history;
  }

  private static Map<Object, Object> view(List<List<Access>> log, boolean atomic, Random random) {
    List<List<Access>> visible = new ArrayList<>(log);
    visible.removeIf(entry -> !atomic && random.nextInt(4) == 0);
    if (!atomic && random.nextInt(4) == 0) {
      Collections.shuffle(visible, random);
    }
    Map<Object, Object> state = new HashMap<>();
    visible.stream()
        .flatMap(List::stream)
        .forEach(
            access -> state.compute(access.key(), (key, value) -> StoreModel.apply(value, access)));
    return state;
  }

  private List<Access> accesses(
      Random random, int id, int keys, boolean isWrite, Map<Object, Object> state) {
    int key = random.nextInt(keys);
    Object seen = state.get(key);
    String value = "v" + (this == REPEATED_VALUES ? random.nextInt(2) : id);
    Access plain = isWrite ? new Access.Write(key, value) : new Access.Read(key, seen);
    return switch (this) {
      case SETS ->
          List.of(
              isWrite
                  ? new Access.Add(key, value)
                  : new Access.ReadSet(key, StoreModel.elements(seen)));
      case COUNTERS ->
          List.of(
              isWrite
                  ? new Access.Increment(key, random.nextInt(8) == 0 ? -1 : 1)
                  : new Access.ReadCounter(key, StoreModel.count(seen)));
      case TRANSACTIONS ->
          List.of(
              plain,
              isWrite && random.nextBoolean()
                  ? new Access.Write(1 - key, value)
                  : new Access.Read(1 - key, state.get(1 - key)));
      case RELAYS -> List.of(isWrite ? new Access.Append(key, value) : plain);
      case APPENDS ->
          List.of(isWrite && random.nextInt(3) > 0 ? new Access.Append(key, value) : plain);
      case REGISTERS, REPEATED_VALUES ->
          random.nextInt(5) > 0
              ? List.of(plain)
              : Access.compareAndSet(key, isWrite ? seen : "v" + random.nextInt(2), value, isWrite);
    };
  }
}
