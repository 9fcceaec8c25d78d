package dev.faultline.growth;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.StringJoiner;

/** Writes Jepsen's histories of a correct system with ten processes, as JSON Lines. */
final class JepsenFiles {
  private static final int PROCESSES = 10;
  private static final int ACTIVE_KEYS = 10;
  private static final int TRANSACTIONS_PER_KEY = 100;

  private JepsenFiles() {}

  /** An operation's function, and the values of its invocation and completion, as JSON. */
  private record Call(String function, Object invoked, Object completed) {}

  /** Executes an operation, given its number. */
  private interface Store {
    Call execute(int number, Random random);
  }

  static Path register(int size) throws IOException {
    Integer[] register = {null};
    return write(
        size,
        (number, random) -> {
          if (random.nextBoolean()) {
            return new Call("read", "null", String.valueOf(register[0]));
          }
          register[0] = number;
          return new Call("write", number, number);
        });
  }

  static Path counter(int size) throws IOException {
    int[] count = {0};
    return write(
        size,
        (number, random) -> {
          if (random.nextBoolean()) {
            return new Call("read", "null", count[0]);
          }
          count[0]++;
          return new Call("add", 1, 1);
        });
  }

  /** Transactions on lists or registers. Keys are retired as in Elle, so that lists stay short. */
  static Path transactions(int size, boolean lists) throws IOException {
    Map<Integer, List<Integer>> values = new HashMap<>();
    return write(
        size,
        (number, random) -> {
          StringJoiner invoked = new StringJoiner(",", "[", "]");
          StringJoiner completed = new StringJoiner(",", "[", "]");
          for (int part = 0; part < 3; part++) {
            int key = number * ACTIVE_KEYS / TRANSACTIONS_PER_KEY + random.nextInt(ACTIVE_KEYS);
            List<Integer> list = values.computeIfAbsent(key, absent -> new ArrayList<>());
            if (random.nextBoolean()) {
              list.add(3 * number + part);
              String write = microOperation(lists ? "append" : "w", key, list.getLast());
              invoked.add(write);
              completed.add(write);
            } else {
              Object found = list.isEmpty() ? "null" : lists ? list : list.getLast();
              invoked.add(microOperation("r", key, "null"));
              completed.add(microOperation("r", key, found));
            }
          }
          return new Call("txn", invoked, completed);
        });
  }

  private static String microOperation(String function, int key, Object value) {
    return "[\"" + function + "\"," + key + "," + value + "]";
  }

  /** Each operation takes effect as it is invoked, and completes some time later. */
  private static Path write(int size, Store store) throws IOException {
    Random random = new Random(1);
    Map<Integer, Call> running = new HashMap<>();
    List<String> lines = new ArrayList<>();
    for (int started = 0; started < size || !running.isEmpty(); ) {
      int process = random.nextInt(PROCESSES);
      Call call = running.remove(process);
      if (call != null) {
        lines.add(event(process, "ok", call.function(), call.completed()));
      } else if (started < size) {
        call = store.execute(++started, random);
        running.put(process, call);
        lines.add(event(process, "invoke", call.function(), call.invoked()));
      }
    }
    return Files.write(Files.createTempFile("history", ".jsonl"), lines);
  }

  private static String event(int process, String type, String function, Object value) {
    return "{\"process\":"
        + process
        + ",\"type\":\""
        + type
        + "\",\"f\":\""
        + function
        + "\",\"value\":"
        + value
        + "}";
  }
}
