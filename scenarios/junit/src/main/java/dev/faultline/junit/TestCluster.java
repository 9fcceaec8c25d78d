package dev.faultline.junit;

import dev.faultline.debugger.NodeState;
import dev.faultline.fault.Cut;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Target;
import dev.faultline.output.record.ChecksumComment;
import dev.faultline.output.record.OutputFiles;
import dev.faultline.scenario.Fault;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * The simulated cluster of a {@link DirectedTest}. Nodes are named as in scenarios: {@code n1},
 * {@code c1}. Virtual time passes only inside the methods that run or await; each other step takes
 * one nanosecond.
 *
 * <p>Every step throws {@link AssertionError} once a check is violated or a handler has thrown, and
 * {@link IllegalArgumentException} for a node or message type that does not exist.
 */
@API(status = API.Status.STABLE)
public final class TestCluster {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(60);

  private final DirectedRun run;
  private final Function<String, Fault> faultParser;

  TestCluster(DirectedRun run, Function<String, Fault> faultParser) {
    this.run = run;
    this.faultParser = faultParser;
  }

  static List<NodeId> ids(List<String> names) {
    if (names.isEmpty()) {
      throw new IllegalArgumentException("expected at least one node");
    }
    return names.stream().map(NodeId::of).toList();
  }

  // Operations.

  /** Makes a client begin an operation of the scenario's service, and returns at once. */
  public Invocation invoke(String client, Record operation) {
    return new Invocation(run, run.invoke(client, operation));
  }

  /** {@linkplain #invoke Invokes} an operation, and {@linkplain Invocation#await awaits} it. */
  public Object call(String client, Record operation) {
    return invoke(client, operation).await();
  }

  // Faults.

  /** Cuts the links between two groups. Other nodes, clients included, stay connected to all. */
  public InjectedFault partition(List<String> one, List<String> other) {
    return inject(new Effect.Partition(new Cut.Groups(List.of(ids(one), ids(other)))));
  }

  /** Cuts these servers off together from the other servers, as {@code split} in a scenario. */
  public InjectedFault isolate(String... servers) {
    return inject(new Effect.Partition(new Cut.Split(new Target.Named(ids(List.of(servers))))));
  }

  /**
   * Holds the selected messages back when they arrive, also those that are already in flight. On a
   * {@code fifo} link, later messages wait behind them. Ending the fault releases them in order.
   */
  public InjectedFault hold(Messages messages) {
    messages.type().ifPresent(run.validator()::requireMessageType);
    if (messages.type().isPresent() && run.interventions().isTcp()) {
      throw new IllegalArgumentException(
          "a TCP connection can be held only as a whole; use Messages.all()");
    }
    return inject(messages.held());
  }

  /** Drops the selected messages that are sent from now on. TCP retransmits them. */
  public InjectedFault drop(Messages messages) {
    messages.type().ifPresent(run.validator()::requireMessageType);
    return inject(messages.dropped());
  }

  /** Ends all partitions, holds, drops and other faults on links. */
  public void heal() {
    run.end(fault -> fault.effect().kind().isOnLinks());
  }

  /** Crashes nodes, as a power loss does: they lose what they have not synced. */
  public void crash(String... nodes) {
    run.begin(ids(List.of(nodes)).stream().map(TestCluster::crashOf).toList(), Optional.empty());
  }

  /** Restarts nodes that {@link #crash} has crashed. */
  public void restart(String... nodes) {
    List<Effect> crashes = ids(List.of(nodes)).stream().map(TestCluster::crashOf).toList();
    for (int i = 0; i < nodes.length; i++) {
      if (!run.activeFaults().stream().map(FaultAction::effect).toList().contains(crashes.get(i))) {
        throw new IllegalArgumentException(
            nodes[i]
                + (isUp(nodes[i])
                    ? " is not down"
                    : " was not stopped by crash; end the fault that stopped it"));
      }
    }
    run.end(fault -> crashes.contains(fault.effect()));
  }

  private static Effect crashOf(NodeId node) {
    return new Effect.Crash(new Target.Named(List.of(node)), /* wipe= */ false);
  }

  /**
   * Injects any other fault or admin command, written as in a scenario but without a trigger:
   * {@code "pause: { target: leader }"}.
   */
  public InjectedFault inject(String fault) {
    FaultAction parsed = ((Fault.Once) faultParser.apply(fault)).action();
    return new InjectedFault(
        run, run.begin(List.of(parsed.effect()), parsed.duration()).getFirst());
  }

  private InjectedFault inject(Effect effect) {
    return new InjectedFault(run, run.begin(List.of(effect), Optional.empty()).getFirst());
  }

  // Time.

  /** Returns the virtual time since the start. */
  public Duration now() {
    return run.simulation().now();
  }

  /** Lets virtual time pass. */
  public void runFor(Duration duration) {
    run.runFor(duration);
  }

  /** Like {@link #runUntil(BooleanSupplier, Duration)}, for at most 60 s of virtual time. */
  public void runUntil(BooleanSupplier condition) {
    runUntil(condition, DEFAULT_TIMEOUT);
  }

  /**
   * Runs until a condition holds. It is tested after every event, and may only read the cluster.
   *
   * @throws AssertionError if it does not hold within the timeout
   */
  public void runUntil(BooleanSupplier condition, Duration timeout) {
    Require.notNegative("the timeout", timeout);
    run.runUntil(condition, timeout, "the condition did not hold");
  }

  /** Runs until there is a {@link #leader}, for at most 60 s, and returns it. */
  public String awaitLeader() {
    run.runUntil(() -> leader().isPresent(), DEFAULT_TIMEOUT, "no leader was elected");
    return leader().orElseThrow();
  }

  // State.

  /** Returns the names of the servers, spares included. */
  public List<String> servers() {
    return run.servers().stream().map(NodeId::name).toList();
  }

  /**
   * Returns the server that last became the leader, unless it has since stepped down or crashed.
   */
  public Optional<String> leader() {
    return run.interventions().leader().map(NodeId::name);
  }

  /** Returns whether a node is running or paused. */
  public boolean isUp(String node) {
    return run.simulation().isUp(run.validator().node(node));
  }

  /**
   * Returns the snapshot that a node's {@code view()} makes.
   *
   * @throws IllegalStateException if the node is down
   */
  public <V extends Record> V state(String node, Class<V> type) {
    return type.cast(
        run.simulation()
            .view(run.validator().node(node))
            .orElseThrow(() -> new IllegalStateException(node + " is down, and has no state")));
  }

  /**
   * Returns a field of a node's {@linkplain #state(String, Class) snapshot}, named as in the
   * debugger.
   */
  public @Nullable Object state(String node, String field) {
    Map<String, @Nullable Object> fields = NodeState.fields(state(node, Record.class));
    if (!fields.containsKey(field)) {
      throw new IllegalArgumentException(
          "the state of " + node + " has no '" + field + "'; it has " + fields.keySet());
    }
    return fields.get(field);
  }

  /**
   * Writes the steps so far as a scenario, which {@code faultline fuzz} keeps as the prefix of
   * every seed.
   *
   * @throws UncheckedIOException if the file cannot be written, or is one of the user's own
   */
  public void savePrefix(Path file) {
    String yaml = new ScenarioWriter(run.protocols()).print(run.prefix(), Optional.empty());
    try {
      OutputFiles.withNotesOnStandardError().write(file, yaml, ChecksumComment.SCENARIO);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
