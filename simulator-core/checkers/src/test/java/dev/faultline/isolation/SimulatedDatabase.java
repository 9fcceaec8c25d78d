package dev.faultline.isolation;

import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Generates the histories of a small multi-version database with concurrent clients. */
public final class SimulatedDatabase {
  /** How the database isolates transactions. */
  public enum Mode {
    STRICT_SERIALIZABLE,
    /** Serializable, with read-only transactions on old snapshots. */
    STALE_READS,
    SNAPSHOT_ISOLATION,
    READ_COMMITTED,
    /** Each read returns any committed version. */
    ANY_VERSION
  }

  /** The load; each key is replaced after about {@code writesPerKey} writes. */
  public record Load(
      boolean lists,
      int transactions,
      int clients,
      int keys,
      int writesPerKey,
      double unknownShare) {}

  private record Installed(long time, List<Object> values) {}

  private final Mode mode;
  private final Load load;
  private final SplittableRandom random;
  private final Map<Object, List<Installed>> store = new HashMap<>();
  private final List<Operation> history = new ArrayList<>();
  private long now;
  private int nextValue;
  private int started;

  private SimulatedDatabase(Mode mode, Load load, long seed) {
    this.mode = mode;
    this.load = load;
    random = new SplittableRandom(seed);
  }

  public static List<Operation> history(Mode mode, Load load, long seed) {
    return new SimulatedDatabase(mode, load, seed).run();
  }

  private List<Operation> run() {
    List<Client> clients = IntStream.range(0, load.clients).mapToObj(Client::new).toList();
    while (history.size() < load.transactions) {
      now++;
      clients.get(random.nextInt(clients.size())).step();
    }
    return history;
  }

  private Installed at(Object key, long time) {
    for (Installed version : store.getOrDefault(key, List.of()).reversed()) {
      if (version.time <= time) {
        return version;
      }
    }
    return new Installed(-1, List.of());
  }

  private final class Client {
    private final NodeId name;
    private long process;
    private int id;
    private long invoked;
    private List<MicroOp> request = List.of();
    private Optional<Outcome<?>> outcome = Optional.empty();

    Client(int number) {
      name = NodeId.of("c" + number);
      process = number;
    }

    void step() {
      if (outcome.isPresent()) {
        complete();
      } else if (!request.isEmpty()) {
        outcome = Optional.of(execute());
      } else if (started < load.transactions) {
        id = started++;
        invoked = now;
        request = Stream.generate(this::draw).limit(1L + random.nextInt(4)).toList();
      }
    }

    private MicroOp draw() {
      Integer key = nextValue / load.writesPerKey + random.nextInt(load.keys);
      return random.nextBoolean()
          ? new MicroOp.Read(key, List.of())
          : new MicroOp.Write(key, ++nextValue);
    }

    private Outcome<?> execute() {
      List<MicroOp> writes = request.stream().filter(MicroOp.Write.class::isInstance).toList();
      if (mode == Mode.SNAPSHOT_ISOLATION
          && writes.stream().anyMatch(write -> at(write.key(), now).time > invoked)) {
        return new Outcome.Failed<>("conflict");
      }
      long stale = writes.isEmpty() ? now - random.nextInt(10 * load.clients) : now;
      List<MicroOp> result = new ArrayList<>();
      for (MicroOp step : request) {
        Installed latest = at(step.key(), now);
        if (step instanceof MicroOp.Write write) {
          List<Object> values = new ArrayList<>(load.lists ? latest.values : List.of());
          values.add(write.value());
          store
              .computeIfAbsent(step.key(), key -> new ArrayList<>())
              .add(new Installed(now, List.copyOf(values)));
          result.add(step);
        } else {
          result.add(
              new MicroOp.Read(
                  step.key(), at(step.key(), latest.time == now ? now : readTime(stale)).values));
        }
      }
      return new Outcome.Ok<>(new Transaction(result));
    }

    private long readTime(long stale) {
      return switch (mode) {
        case STRICT_SERIALIZABLE -> now;
        case STALE_READS -> stale;
        case SNAPSHOT_ISOLATION -> invoked;
        case READ_COMMITTED -> random.nextLong(invoked, now);
        case ANY_VERSION -> random.nextLong(now);
      };
    }

    private void complete() {
      boolean unknown = random.nextDouble() < load.unknownShare;
      history.add(
          new Operation(
              id,
              name,
              process,
              new Transaction(request),
              unknown ? new Outcome.Unknown<>() : outcome.orElseThrow(),
              invoked,
              invoked,
              now));
      process += unknown ? load.clients : 0;
      request = List.of();
      outcome = Optional.empty();
    }
  }
}
