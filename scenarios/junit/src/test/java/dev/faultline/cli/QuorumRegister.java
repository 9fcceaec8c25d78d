package dev.faultline.cli;

import dev.faultline.check.Invariant;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.disk.Journal;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Timer;
import dev.faultline.random.Distribution;
import dev.faultline.service.RegisterOperation;
import dev.faultline.service.RegisterResult;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Recovery;
import dev.faultline.trace.Fact;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** A register on majorities, as a user might write it. Without its flaws it is linearizable. */
public final class QuorumRegister implements Protocol<QuorumRegister.Config> {
  private static final Optional<String> NO_WRITE_BACK = Optional.of("Q1");
  private static final Optional<String> EARLY_REPLY = Optional.of("Q2");

  /** Its settings. */
  public record Config(
      @About("Does the last server run the rounds for the clients?") boolean coordinated) {}

  /** A value, in the order of versions and then of values. */
  record Copy(long version, Optional<String> value) {
    static final Copy NONE = new Copy(0, Optional.empty());

    Copy newer(Copy other) {
      boolean later =
          version == other.version
              ? other.value.orElse("").compareTo(value.orElse("")) > 0
              : other.version > version;
      return later ? other : this;
    }
  }

  sealed interface Message {}

  record Fetch(long round) implements Message {}

  record Fetched(long round, Copy copy) implements Message {}

  record Keep(long round, Copy copy) implements Message {}

  record Kept(long round) implements Message {}

  record Request(Optional<String> write) implements Message {}

  record Response(Optional<String> value) implements Message {}

  /** The second round of an operation begins. */
  record Spreading(String value) implements Fact {}

  /** A read found no value. */
  record FoundNothing() implements Fact {}

  @Override
  public String name() {
    return "quorum";
  }

  @Override
  public String about() {
    return "A register on majorities.";
  }

  @Override
  public Config defaults() {
    return new Config(false);
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public List<Flaw> flaws() {
    return List.of(
        new Flaw("Q1", "A read does not write back what it found.", "planted"),
        new Flaw("Q2", "A server confirms a value before its sync.", "planted"));
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    List<NodeId> replicas = config.coordinated() ? nodes.subList(0, nodes.size() - 1) : nodes;
    return new Deployment<>() {
      @Override
      public Node<Message> node(Context<Message> context) {
        return replicas.contains(context.self())
            ? new Replica(context, flaw)
            : new Rounds(context, replicas, flaw);
      }

      @Override
      public Client<Message, ?, ?> client(String service, Context<Message> context) {
        return new User(
            context,
            new Rounds(context, replicas, flaw),
            config.coordinated() ? Optional.of(nodes.getLast()) : Optional.empty());
      }

      @Override
      public List<Invariant> invariants() {
        return flaw.equals(EARLY_REPLY) ? List.of(new NothingVanishes()) : List.of();
      }

      @Override
      public FaultBudget budget() {
        return FaultBudget.majority(nodes.size());
      }

      @Override
      public Recovery recovery() {
        return new Recovery(
            new Distribution.Constant(Duration.ofMillis(1)),
            Duration.ofSeconds(5),
            nodes.size() / 2 + 1);
      }
    };
  }

  /** Holds only where no read overlaps a write. */
  private static final class NothingVanishes extends NamedInvariant {
    private final List<Sighting> seen = new ArrayList<>();

    NothingVanishes() {
      super(
          "quorum/nothing-vanishes",
          "A written value stays.",
          List.of(Spreading.class, FoundNothing.class));
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      seen.add(verdicts.sighting());
      if (fact instanceof FoundNothing && seen.getFirst().fact() instanceof Spreading) {
        verdicts.violated(seen, "%s found nothing after a write", node);
      }
    }
  }

  private static final class Replica implements Node<Message> {
    private final Context<Message> context;
    private final Optional<String> flaw;
    private final Journal<Copy> journal;
    private Copy copy = Copy.NONE;

    Replica(Context<Message> context, Optional<String> flaw) {
      this.context = context;
      this.flaw = flaw;
      this.journal = context.disk().journal("copies");
    }

    @Override
    public void start() {
      for (long i = 0; i < journal.size(); i++) {
        copy = copy.newer(journal.read(i).whole().orElse(copy));
      }
    }

    @Override
    public void stop(Shutdown shutdown) {
      context.timer("drain", shutdown::exit).restart(Duration.ofMillis(20));
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Fetch(long round)) {
        answer(from, new Fetched(round, copy));
      } else if (message instanceof Keep(long round, Copy offered)) {
        copy = copy.newer(offered);
        journal.append(copy);
        answer(from, new Kept(round));
      }
    }

    private void answer(NodeId to, Message reply) {
      if (flaw.equals(EARLY_REPLY)) {
        context.send(to, reply);
      } else {
        context.disk().sync(() -> context.send(to, reply));
      }
    }

    @Override
    public Record view() {
      return copy;
    }
  }

  /** Fetches from a majority, then has a majority keep the newest; one operation at a time. */
  private static final class Rounds implements Node<Message> {
    private final Context<Message> context;
    private final List<NodeId> replicas;
    private final Optional<String> flaw;
    private final Timer again;
    private final Set<NodeId> heard = new TreeSet<>();
    private Consumer<Optional<String>> done = value -> {};
    private Optional<String> write = Optional.empty();
    private Message question = new Fetch(0);
    private Copy newest = Copy.NONE;
    private long round;

    Rounds(Context<Message> context, List<NodeId> replicas, Optional<String> flaw) {
      this.context = context;
      this.replicas = replicas;
      this.flaw = flaw;
      this.again = context.timer("again", this::send);
    }

    @Override
    public void start() {}

    void begin(Optional<String> value, Consumer<Optional<String>> whenDone) {
      write = value;
      done = whenDone;
      newest = Copy.NONE;
      ask(new Fetch(++round));
    }

    private void ask(Message message) {
      question = message;
      heard.clear();
      send();
    }

    private void send() {
      replicas.stream().filter(to -> !heard.contains(to)).forEach(to -> context.send(to, question));
      again.restart(Duration.ofMillis(100));
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Request(Optional<String> value)) {
        begin(value, found -> context.send(from, new Response(found)));
      } else if (message instanceof Fetched fetched && fetched.round() == round) {
        newest = newest.newer(fetched.copy());
        if (completesMajority(from)) {
          spread();
        }
      } else if (message instanceof Kept kept && kept.round() == round && completesMajority(from)) {
        end();
      }
    }

    private boolean completesMajority(NodeId from) {
      return heard.add(from) && heard.size() > replicas.size() / 2;
    }

    private void spread() {
      if (write.isPresent()) {
        newest = new Copy(newest.version() + 1, write);
      } else if (flaw.equals(NO_WRITE_BACK)) {
        end();
        return;
      }
      context.report(newest.value().<Fact>map(Spreading::new).orElseGet(FoundNothing::new));
      ask(new Keep(++round, newest));
    }

    private void end() {
      round++;
      again.cancel();
      done.accept(newest.value());
    }

    @Override
    public Record view() {
      return newest;
    }
  }

  private static final class User implements Client<Message, RegisterOperation, RegisterResult> {
    private final Context<Message> context;
    private final Rounds rounds;
    private final Optional<NodeId> coordinator;
    private Consumer<Optional<String>> done = value -> {};

    User(Context<Message> context, Rounds rounds, Optional<NodeId> coordinator) {
      this.context = context;
      this.rounds = rounds;
      this.coordinator = coordinator;
    }

    @Override
    public void start() {}

    @Override
    public void invoke(RegisterOperation operation, Consumer<Outcome<RegisterResult>> whenDone) {
      Optional<String> write =
          operation instanceof RegisterOperation.Write(String value)
              ? Optional.of(value)
              : Optional.empty();
      done =
          found ->
              whenDone.accept(
                  new Outcome.Ok<>(
                      write.isPresent()
                          ? new RegisterResult.Written()
                          : new RegisterResult.Found(found)));
      coordinator.ifPresentOrElse(
          server -> context.send(server, new Request(write)), () -> rounds.begin(write, done));
    }

    @Override
    public void receive(NodeId from, Message message) {
      if (message instanceof Response(Optional<String> value)) {
        done.accept(value);
      } else {
        rounds.receive(from, message);
      }
    }

    @Override
    public Record view() {
      return rounds.view();
    }
  }
}
