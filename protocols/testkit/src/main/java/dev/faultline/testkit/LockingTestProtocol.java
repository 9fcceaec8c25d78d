package dev.faultline.testkit;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.random.Distribution;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Level;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A test protocol in which each write acquires and then releases a lock at the first server. An
 * abandoned lock is released when its lease expires, or never if there is no lease.
 */
public final class LockingTestProtocol implements Protocol<LockingTestProtocol.Config> {
  public record Config(
      @About("When a lock is freed that nobody frees; never if left out.")
          Optional<Duration> lease) {}

  public sealed interface Message {
    record Take(long number) implements Message {}

    record Granted(long number) implements Message {}

    record Free(long number) implements Message {}
  }

  /** A gauge of the locks that are held. */
  public record Held(long value) implements Level {
    @Override
    public String level() {
      return "held";
    }

    @Override
    public Optional<String> comparedAs() {
      return Optional.of("locked");
    }
  }

  @Override
  public String name() {
    return "locks";
  }

  @Override
  public String about() {
    return "Locks, for tests.";
  }

  @Override
  public Config defaults() {
    return new Config(Optional.empty());
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Locks(config, nodes);
  }

  private record Locks(Config config, List<NodeId> servers) implements Deployment<Message> {
    @Override
    public Node<Message> node(Context<Message> context) {
      return new Server(context, config.lease());
    }

    @Override
    public Client<Message, ?, ?> client(String service, Context<Message> context) {
      return new User(context, servers.getFirst());
    }

    @Override
    public boolean isLinearizable(String service) {
      return false;
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(new NothingHeld());
    }

    @Override
    public FaultBudget budget() {
      return FaultBudget.majority(servers.size());
    }

    @Override
    public Recovery recovery() {
      return new Recovery(
              new Distribution.Constant(Duration.ofMillis(1)),
              Duration.ofSeconds(2),
              servers.size())
          .restingWithin(config.lease().orElse(Duration.ofSeconds(1)).plusMillis(10));
    }
  }

  /** The invariant that no lock is held once the system is quiescent. */
  private static final class NothingHeld implements Invariant {
    private final Map<NodeId, Sighting> last = new TreeMap<>();

    @Override
    public String name() {
      return "locks/nothing-held";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Held.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      last.put(node, verdicts.sighting());
    }

    @Override
    public boolean judgesRest() {
      return true;
    }

    @Override
    public void atRest(Verdicts verdicts) {
      last.forEach((node, seen) -> {
        if (seen.fact() instanceof Held(long value) && value > 0) {
          verdicts.violated(List.of(seen), "%s still holds locks: %d", node, value);
        }
      });
    }
  }

  private record View(long number) {}

  private static final class Server implements Node<Message> {
    private final Context<Message> context;
    private final Optional<Duration> lease;
    private final Set<String> held = new TreeSet<>();
    private final Set<String> freed = new TreeSet<>();

    Server(Context<Message> context, Optional<Duration> lease) {
      this.context = context;
      this.lease = lease;
    }

    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, Message message) {
      switch (message) {
        case Message.Take(long number) -> {
          String lock = from + "-" + number;
          if (!freed.contains(lock) && held.add(lock)) {
            context.report(new Held(held.size()));
            lease.ifPresent(time -> context.timer("lease", () -> free(lock)).restart(time));
          }
          context.send(from, new Message.Granted(number));
        }
        case Message.Free(long number) -> free(from + "-" + number);
        case Message.Granted granted -> {}
      }
    }

    private void free(String lock) {
      freed.add(lock);
      if (held.remove(lock)) {
        context.report(new Held(held.size()));
      }
    }

    @Override
    public Record view() {
      return new View(held.size());
    }
  }

  private static final class User implements Client<Message, RegisterOperation, RegisterResult> {
    private final Context<Message> context;
    private final NodeId server;
    private final Timer retry;
    private @Nullable Consumer<Outcome<RegisterResult>> done;
    private long number;

    User(Context<Message> context, NodeId server) {
      this.context = context;
      this.server = server;
      this.retry = context.timer("retry", this::ask);
    }

    @Override
    public void start() {
      number = context.nanoTime();
    }

    @Override
    public void invoke(RegisterOperation operation, Consumer<Outcome<RegisterResult>> whenDone) {
      number++;
      done = whenDone;
      ask();
    }

    private void ask() {
      context.send(server, new Message.Take(number));
      retry.restart(Duration.ofMillis(100));
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Message.Granted(long granted) && granted == number && done != null) {
        Consumer<Outcome<RegisterResult>> whenDone = done;
        done = null;
        retry.cancel();
        context.send(server, new Message.Free(number));
        whenDone.accept(new Outcome.Ok<>(new RegisterResult.Written()));
      }
    }

    @Override
    public Record view() {
      return new View(number);
    }
  }
}
