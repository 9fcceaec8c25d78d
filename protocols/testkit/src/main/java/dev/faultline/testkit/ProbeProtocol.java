package dev.faultline.testkit;

import dev.faultline.check.Invariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Sometimes;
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
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A test protocol: an in-memory register on the first server, which misbehaves on demand. */
public final class ProbeProtocol implements Protocol<ProbeProtocol.Config> {
  /** Static state that survives a run, which deterministic code must not have. */
  private static final AtomicLong STATIC_COUNTER = new AtomicLong();

  /** Whether a simulated Ctrl-C was pressed. */
  public static final AtomicBoolean CTRL_C = new AtomicBoolean();

  /** How the server behaves. */
  public enum Behaviour {
    SOUND,
    /** Replies depend on a static counter. */
    COUNTING,
    /** Versions depend on a static counter, from the fifth on. */
    REMEMBERING,
    /** Replies depend on an identity hash code. */
    IDENTIFYING,
    /** Versions depend on whether the server runs on a campaign thread. */
    THREADED,
    /** Outside a campaign, each reply simulates Ctrl-C, which halts the canary's JVM. */
    INTERRUPTED,
    /** The fifth request throws, with a random stack trace. */
    SCATTERING,
    /** The fifth request throws. */
    THROWING,
    /** The fifth version is reported as 3. */
    FORGETTING,
    /** The server never replies. */
    SILENT,
    /** The fifth request loops forever. */
    LOOPING,
    /** The start handler loops forever. */
    STARTING,
    /** Like THROWING, but the first request loops forever if it is a write. */
    DEMANDING,
    /** The fifth request starts a thread. */
    SPAWNING,
    /** The fifth request throws {@link OutOfMemoryError}. */
    HOARDING,
    /** The fifth request exits the JVM. */
    EXITING
  }

  public record Config(@About("How the server behaves.") Behaviour behaviour) {}

  public sealed interface Message {
    record Request(long number, RegisterOperation operation) implements Message {}

    record Reply(long number, RegisterResult result, long stamp) implements Message {}
  }

  public record Wrote(long version) implements Fact {}

  @Override
  public String name() {
    return "probe";
  }

  @Override
  public String about() {
    return "For tests of the command line.";
  }

  @Override
  public Config defaults() {
    return new Config(Behaviour.SOUND);
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new ProbeDeployment(config.behaviour(), nodes.getFirst(), nodes.size());
  }

  private record ProbeDeployment(Behaviour behaviour, NodeId server, int size)
      implements Deployment<Message> {
    @Override
    public Node<Message> node(Context<Message> context) {
      return new Server(context, behaviour);
    }

    @Override
    public Client<Message, ?, ?> client(String service, Context<Message> context) {
      return new User(context, server);
    }

    @Override
    public List<Invariant> invariants() {
      return List.of(new VersionsGrow());
    }

    @Override
    public List<Sometimes> sometimes() {
      return List.of(
          new Reached("probe/wrote-often", true, 3),
          new Reached("probe/wrote-a-million", false, 1_000_000));
    }

    @Override
    public FaultBudget budget() {
      return FaultBudget.majority(size);
    }

    @Override
    public Recovery recovery() {
      return new Recovery(
          new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(2), size);
    }
  }

  private record Reached(String name, boolean required, long version) implements Sometimes {
    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Wrote.class);
    }

    @Override
    public boolean happens(Fact fact, NodeId node) {
      return ((Wrote) fact).version() >= version;
    }
  }

  private record View(long number) {}

  private static final class Server implements Node<Message> {
    private final Context<Message> context;
    private final Behaviour behaviour;
    private Optional<String> value = Optional.empty();
    private long requests;
    private long version;

    Server(Context<Message> context, Behaviour behaviour) {
      this.context = context;
      this.behaviour = behaviour;
    }

    @Override
    public void start() {
      if (behaviour == Behaviour.STARTING) {
        loop();
      }
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Message.Request request) {
        requests++;
        if ((behaviour == Behaviour.THROWING || behaviour == Behaviour.DEMANDING)
            && requests == 5) {
          throw new IllegalStateException("five is too many");
        }
        if (behaviour == Behaviour.SCATTERING && requests == 5) {
          throw scattered();
        }
        if (behaviour == Behaviour.LOOPING && requests == 5
            || behaviour == Behaviour.DEMANDING && requests == 1 && isWrite(request)) {
          loop();
        }
        if (requests == 5) {
          misbehave(from, request);
        }
        RegisterResult result = perform(request.operation());
        if (behaviour != Behaviour.SILENT) {
          context.send(from, new Message.Reply(request.number(), result, stamp()));
        }
      }
    }

    private void misbehave(NodeId from, Message request) {
      switch (behaviour) {
        case SPAWNING -> new Thread(() -> {}).start();
        case HOARDING -> throw new OutOfMemoryError("for the test");
        case EXITING -> System.exit(0);
        default -> {}
      }
    }

    private static boolean isWrite(Message.Request request) {
      return request.operation() instanceof RegisterOperation.Write;
    }

    /** Spins until the thread is interrupted. */
    private static void loop() {
      while (!Thread.currentThread().isInterrupted()) {
        Thread.onSpinWait();
      }
    }

    private RegisterResult perform(RegisterOperation operation) {
      return switch (operation) {
        case RegisterOperation.Read read -> new RegisterResult.Found(value);
        case RegisterOperation.Write write -> {
          set(write.value());
          yield new RegisterResult.Written();
        }
        case RegisterOperation.CompareAndSet swap -> {
          boolean matched = value.equals(Optional.of(swap.expected()));
          if (matched) {
            set(swap.value());
          }
          yield new RegisterResult.Swapped(matched);
        }
      };
    }

    private void set(String next) {
      value = Optional.of(next);
      version++;
      context.report(new Wrote(reported()));
    }

    private long reported() {
      if (behaviour == Behaviour.REMEMBERING && version >= 5) {
        return 5 + STATIC_COUNTER.incrementAndGet();
      }
      if (behaviour == Behaviour.THREADED && isInCampaign()) {
        return 2 * version;
      }
      return behaviour == Behaviour.FORGETTING && version == 5 ? 3 : version;
    }

    private long stamp() {
      return switch (behaviour) {
        case COUNTING -> STATIC_COUNTER.incrementAndGet();
        case IDENTIFYING -> System.identityHashCode(new Object());
        case INTERRUPTED -> {
          interrupt();
          yield 0;
        }
        case SOUND,
            REMEMBERING,
            THREADED,
            SCATTERING,
            THROWING,
            FORGETTING,
            SILENT,
            LOOPING,
            STARTING,
            DEMANDING,
            SPAWNING,
            HOARDING,
            EXITING ->
            0;
      };
    }

    private static boolean isInCampaign() {
      return Thread.currentThread().getName().startsWith("campaign-");
    }

    private static void interrupt() {
      boolean second = Locale.getDefault().getCountry().equals("TR");
      if (second) {
        Runtime.getRuntime().halt(130);
      }
      if (!isInCampaign()) {
        CTRL_C.set(true);
      }
    }

    private RuntimeException scattered() {
      IllegalStateException thrown = new IllegalStateException("five is too many");
      int line = context.random().nextInt(1, 1000);
      thrown.setStackTrace(
          new StackTraceElement[] {new StackTraceElement("Probe", "answer", "Probe.java", line)});
      return thrown;
    }

    @Override
    public Record view() {
      return new View(version);
    }
  }

  private static final class User implements Client<Message, RegisterOperation, RegisterResult> {
    private final Context<Message> context;
    private final NodeId server;
    private final Timer retry;
    private Message.@Nullable Request open;
    private @Nullable Consumer<Outcome<RegisterResult>> done;
    private long number;

    User(Context<Message> context, NodeId server) {
      this.context = context;
      this.server = server;
      this.retry = context.timer("retry", this::ask);
    }

    @Override
    public void start() {}

    @Override
    public void invoke(RegisterOperation operation, Consumer<Outcome<RegisterResult>> whenDone) {
      open = new Message.Request(++number, operation);
      done = whenDone;
      ask();
    }

    private void ask() {
      context.send(server, open);
      retry.restart(Duration.ofMillis(100));
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Message.Reply reply && open != null && reply.number() == number) {
        retry.cancel();
        open = null;
        done.accept(new Outcome.Ok<>(reply.result()));
      }
    }

    @Override
    public Record view() {
      return new View(number);
    }
  }

  private static final class VersionsGrow implements Invariant {
    private @Nullable Sighting newest;

    @Override
    public String name() {
      return "probe/versions-grow";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Wrote.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      Sighting now = verdicts.sighting();
      if (newest != null && ((Wrote) newest.fact()).version() >= ((Wrote) fact).version()) {
        verdicts.violated(List.of(newest, now), "%s comes after %s", fact, newest.fact());
      }
      newest = now;
    }
  }
}
