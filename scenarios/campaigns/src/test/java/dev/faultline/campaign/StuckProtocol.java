package dev.faultline.campaign;

import dev.faultline.check.Invariant;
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
import dev.faultline.trace.Leadership;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The first server copies each write to all others. There are two ways to be stuck for ever: it
 * asks who leads once it has been down, and another server that has been down twice refuses copies.
 */
public final class StuckProtocol implements Protocol<StuckProtocol.Config> {
  private static final Duration AGAIN = Duration.ofMillis(50);

  public record Config() {}

  public sealed interface Message {
    record Write(long number) implements Message {}

    record Written(long number) implements Message {}

    record Copy(long number) implements Message {}

    record Copied(long number) implements Message {}

    record Refused(long number) implements Message {}

    record WhoLeads() implements Message {}
  }

  /** The first server leads. */
  public record Leads(long term) implements Leadership {}

  @Override
  public String name() {
    return "stuck";
  }

  @Override
  public String about() {
    return "Two ways to be stuck, for tests.";
  }

  @Override
  public Config defaults() {
    return new Config();
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Copies(nodes);
  }

  private record Copies(List<NodeId> servers) implements Deployment<Message> {
    @Override
    public Node<Message> node(Context<Message> context) {
      return context.self().equals(servers.getFirst())
          ? new Leader(context, servers.subList(1, servers.size()))
          : new Follower(context);
    }

    @Override
    public Client<Message, ?, ?> client(String service, Context<Message> context) {
      return new Writer(context, servers.getFirst());
    }

    @Override
    public boolean isLinearizable(String service) {
      return false;
    }

    @Override
    public List<Invariant> invariants() {
      return List.of();
    }

    @Override
    public FaultBudget budget() {
      return FaultBudget.majority(servers.size());
    }

    @Override
    public Recovery recovery() {
      return new Recovery(
          new Distribution.Constant(Duration.ofMillis(1)), Duration.ofSeconds(2), servers.size());
    }
  }

  private record View(long lives) {}

  /** How often a server has been up before. */
  private static long earlierLives(Context<Message> context) {
    long lives = context.disk().<Long>cell("lives").read().whole().orElse(0L);
    context.disk().cell("lives").write(lives + 1);
    context.disk().sync(() -> {});
    return lives;
  }

  private static final class Leader implements Node<Message> {
    private final Context<Message> context;
    private final List<NodeId> followers;
    private final Set<NodeId> missing = new TreeSet<>();
    private final Timer again;
    private long lives;
    private long number;
    private @Nullable NodeId client;

    Leader(Context<Message> context, List<NodeId> followers) {
      this.context = context;
      this.followers = followers;
      this.again = context.timer("again", this::send);
    }

    @Override
    public void start() {
      lives = earlierLives(context);
      if (lives == 0) {
        context.report(new Leads(1));
      } else {
        send();
      }
    }

    private void send() {
      if (lives > 0) {
        followers.forEach(each -> context.send(each, new Message.WhoLeads()));
      } else {
        missing.forEach(each -> context.send(each, new Message.Copy(number)));
      }
      again.restart(AGAIN);
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (lives > 0) {
        return;
      }
      if (message instanceof Message.Write(long written)) {
        number = written;
        client = from;
        missing.addAll(followers);
        send();
      } else if (message instanceof Message.Copied(long copied) && copied == number) {
        missing.remove(from);
      }
      if (missing.isEmpty() && client != null) {
        context.send(client, new Message.Written(number));
        again.cancel();
      }
    }

    @Override
    public Record view() {
      return new View(lives);
    }
  }

  private static final class Follower implements Node<Message> {
    private final Context<Message> context;
    private long lives;

    Follower(Context<Message> context) {
      this.context = context;
    }

    @Override
    public void start() {
      lives = earlierLives(context);
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Message.Copy(long number)) {
        context.send(from, lives < 2 ? new Message.Copied(number) : new Message.Refused(number));
      }
    }

    @Override
    public Record view() {
      return new View(lives);
    }
  }

  private static final class Writer implements Client<Message, RegisterOperation, RegisterResult> {
    private final Context<Message> context;
    private final NodeId leader;
    private final Timer again;
    private long number;
    private @Nullable Consumer<Outcome<RegisterResult>> done;

    Writer(Context<Message> context, NodeId leader) {
      this.context = context;
      this.leader = leader;
      this.again = context.timer("again", this::ask);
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
      context.send(leader, new Message.Write(number));
      again.restart(AGAIN);
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Message.Written(long written) && written == number && done != null) {
        Consumer<Outcome<RegisterResult>> whenDone = done;
        done = null;
        again.cancel();
        whenDone.accept(new Outcome.Ok<>(new RegisterResult.Written()));
      }
    }

    @Override
    public Record view() {
      return new View(number);
    }
  }
}
