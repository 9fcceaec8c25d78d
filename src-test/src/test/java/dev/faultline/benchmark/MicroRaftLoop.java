package dev.faultline.benchmark;

import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.KvMachine;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.SessionRules;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import io.microraft.Ordered;
import io.microraft.QueryPolicy;
import io.microraft.RaftConfig;
import io.microraft.RaftEndpoint;
import io.microraft.RaftNode;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.model.message.RaftMessage;
import io.microraft.statemachine.StateMachine;
import io.microraft.transport.Transport;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * MicroRaft in the simplest event loop: a priority queue of tasks, one random generator, a disk
 * that takes no time, and no checks, history or figures. Each server crashes once.
 */
final class MicroRaftLoop {
  static final int SERVERS = 5;
  static final Duration CRASH_EVERY = Duration.ofSeconds(10);
  static final Duration DOWNTIME = Duration.ofSeconds(3);

  private static final double LOSS = 0.001;
  private static final double MEDIAN_LATENCY_NANOS = 1e6;

  /** Puts the 99th percentile at eight times the median. */
  private static final double LATENCY_SIGMA = Math.log(8) / 2.326;

  private static final long RETRY_NANOS = Duration.ofMillis(200).toNanos();
  private static final long BACKOFF_NANOS = Duration.ofMillis(50).toNanos();
  private static final long MAX_NANOS = Duration.ofMinutes(10).toNanos();

  /** The shortest timeouts that the library accepts. */
  private static final RaftConfig CONFIG =
      RaftConfig.newBuilder()
          .setLeaderElectionTimeoutMillis(150)
          .setLeaderHeartbeatPeriodSecs(1)
          .setLeaderHeartbeatTimeoutSecs(2)
          .build();

  private record Task(long time, long order, Runnable work) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
      return time != other.time ? Long.compare(time, other.time) : Long.compare(order, other.order);
    }
  }

  private record Endpoint(int index) implements RaftEndpoint {
    @Override
    public Object getId() {
      return index;
    }
  }

  private final PriorityQueue<Task> tasks = new PriorityQueue<>();
  private final Queue<Runnable> immediate = new ArrayDeque<>();
  private final SplittableRandom random;
  private final Server[] servers = new Server[SERVERS];
  private final Map<NodeId, Client> clients = new HashMap<>();
  private long now;
  private long order;
  private long messages;
  private long acknowledged;

  MicroRaftLoop(long seed) {
    random = new SplittableRandom(seed);
  }

  /** Runs until all operations are acknowledged, and returns their number. */
  long run(List<PlannedOperation> operations) {
    for (int i = 0; i < SERVERS; i++) {
      int index = i;
      MicroRaftStore disk = new MicroRaftStore();
      servers[index] = new Server(index, disk);
      long crash = CRASH_EVERY.toNanos() * (index + 1);
      after(crash, () -> servers[index].isUp = false);
      after(crash + DOWNTIME.toNanos(), () -> servers[index] = new Server(index, disk));
    }
    arrive(operations, 0);
    while (acknowledged < operations.size()) {
      if (immediate.isEmpty()) {
        Task next = tasks.remove();
        now = next.time();
        next.work().run();
      } else {
        immediate.remove().run();
      }
      if (now > MAX_NANOS) {
        throw new IllegalStateException("only " + acknowledged + " operations were acknowledged");
      }
    }
    return acknowledged;
  }

  long messages() {
    return messages;
  }

  private void arrive(List<PlannedOperation> operations, int index) {
    if (index < operations.size()) {
      PlannedOperation next = operations.get(index);
      after(
          next.at().toNanos() - now,
          () -> {
            clients.computeIfAbsent(next.client(), Client::new).submit(next.operation());
            arrive(operations, index + 1);
          });
    }
  }

  private void after(long nanos, Runnable work) {
    tasks.add(new Task(now + Math.max(0, nanos), order++, work));
  }

  private void transmit(Runnable delivery) {
    messages++;
    if (random.nextDouble() >= LOSS) {
      after(
          (long) (MEDIAN_LATENCY_NANOS * Math.exp(LATENCY_SIGMA * random.nextGaussian())),
          delivery);
    }
  }

  /** Has one open operation, and tries the next server after a timeout or a refusal. */
  private final class Client {
    private final Session session;
    private final Queue<Record> waiting = new ArrayDeque<>();
    private long sequence = 1;
    private long attempt;
    private int target;

    Client(NodeId id) {
      session = new Session(id, 0);
    }

    void submit(Record operation) {
      waiting.add(operation);
      if (waiting.size() == 1) {
        send();
      }
    }

    private void send() {
      long sent = ++attempt;
      int server = target;
      Write request = new Write(session, sequence, waiting.element());
      transmit(() -> servers[server].serve(request, this, sent));
      retryAfter(RETRY_NANOS, sent);
    }

    private void retryAfter(long nanos, long failed) {
      after(
          nanos,
          () -> {
            if (attempt == failed) {
              target = (target + 1) % SERVERS;
              send();
            }
          });
    }

    void onSuccess(long answered) {
      if (answered == sequence) {
        acknowledged++;
        sequence++;
        attempt++;
        waiting.remove();
        if (!waiting.isEmpty()) {
          send();
        }
      }
    }

    void onRefusal(long refused, RaftEndpoint leader) {
      if (refused == attempt && leader instanceof Endpoint(int index) && index != target) {
        target = index;
        send();
      } else {
        retryAfter(BACKOFF_NANOS, refused);
      }
    }
  }

  /** One incarnation of a server, with the key-value store that our Raft replicates too. */
  private final class Server extends Clock implements RaftNodeExecutor, Transport, StateMachine {
    private final KvMachine store = new KvMachine(new SessionRules());
    private final RaftNode raft;
    private boolean isUp = true;

    Server(int index, MicroRaftStore disk) {
      RaftNode.RaftNodeBuilder builder =
          RaftNode.newBuilder()
              .setGroupId("kv")
              .setConfig(CONFIG)
              .setExecutor(this)
              .setClock(this)
              .setRandom(new Random(random.nextLong()))
              .setTransport(this)
              .setStore(disk)
              .setStateMachine(this);
      disk.restored()
          .ifPresentOrElse(
              builder::setRestoredState,
              () ->
                  builder
                      .setLocalEndpoint(new Endpoint(index))
                      .setInitialGroupMembers(
                          IntStream.range(0, SERVERS)
                              .<RaftEndpoint>mapToObj(Endpoint::new)
                              .toList()));
      raft = builder.build();
      var unused = raft.start();
    }

    void serve(Write request, Client client, long attempt) {
      if (!isUp) {
        return;
      }
      CompletableFuture<Ordered<Object>> result =
          request.operation() instanceof Get get
              ? raft.query(get, QueryPolicy.LINEARIZABLE, Optional.empty(), Optional.empty())
              : raft.replicate(request);
      var unused =
          result.whenComplete((done, refusal) -> {
            RaftEndpoint leader = raft.getTerm().getLeaderEndpoint();
            transmit(
                refusal == null
                    ? () -> client.onSuccess(request.sequence())
                    : () -> client.onRefusal(attempt, leader));
          });
    }

    @Override
    public void execute(Runnable task) {
      if (isUp) {
        immediate.add(task);
      }
    }

    @Override
    public void submit(Runnable task) {
      execute(task);
    }

    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
      after(unit.toNanos(delay), () -> execute(task));
    }

    @Override
    public void send(RaftEndpoint target, RaftMessage message) {
      transmit(() -> servers[((Endpoint) target).index()].raft.handle(message));
    }

    @Override
    public boolean isReachable(RaftEndpoint endpoint) {
      return true;
    }

    @Override
    public Object runOperation(long index, Object operation) {
      return switch (operation) {
        case Write write -> store.apply(index, write);
        case Get get -> store.execute(get);
        default -> operation;
      };
    }

    @Override
    public Object getNewTermOperation() {
      return new NoOp();
    }

    @Override
    public void takeSnapshot(long index, Consumer<Object> chunks) {
      throw MicroRaftStore.noSnapshots();
    }

    @Override
    public void installSnapshot(long index, List<Object> chunks) {
      throw MicroRaftStore.noSnapshots();
    }

    @Override
    public long millis() {
      return TimeUnit.NANOSECONDS.toMillis(now);
    }

    @Override
    public Instant instant() {
      return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }
}
