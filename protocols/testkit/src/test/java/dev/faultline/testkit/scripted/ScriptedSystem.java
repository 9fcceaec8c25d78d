package dev.faultline.testkit.scripted;

import dev.faultline.check.Invariant;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.history.Outcome;
import dev.faultline.network.Domain;
import dev.faultline.network.Domains;
import dev.faultline.network.Geography;
import dev.faultline.network.LinkSettings;
import dev.faultline.network.NetworkSettings;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Shutdown;
import dev.faultline.node.Timer;
import dev.faultline.random.Distribution;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.servicelevel.ServiceLevelObjective;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.HealingPolicy;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Retention;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Sections;
import dev.faultline.values.Share;
import dev.faultline.workload.Arrivals;
import dev.faultline.workload.Client;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Runs a script. Its clients answer their own operations, so that nothing else adds to the response
 * time. The fault of each incident stops one server, which signals that to the clients; a run
 * without faults therefore has none of these incidents.
 */
record ScriptedSystem(Script script) implements Deployment<ScriptedSystem.Injected> {
  /** The fault of the incident with this index has been injected. */
  record Injected(int incident) {}

  private record View() {}

  RunResult run(Retention history) {
    Optional<Duration> objective = script.objective().map(Duration::ofNanos);
    ServiceLevelObjective slo =
        new ServiceLevelObjective(Optional.empty(), Optional.empty(), objective);
    RunSettings settings =
        RunSettings.calm(script.seed(), Duration.ofNanos(script.duration()), servers())
            .with(network())
            .with(workload())
            .withFaults(faults(), List.of())
            .with(script.hasRecovery() ? HealingPolicy.ALL : HealingPolicy.NONE)
            .with(history)
            .with(Sections.NONE.with(slo));
    return new Simulation(this, settings, Options.DEFAULT).run();
  }

  static String faultId(int incident) {
    return "fault-" + incident;
  }

  private List<NodeId> servers() {
    return numbered("n", Math.max(1, script.incidents().size()));
  }

  private List<NodeId> clients() {
    return numbered("c", script.load().clients());
  }

  private static List<NodeId> numbered(String letter, int count) {
    return IntStream.rangeClosed(1, count).mapToObj(i -> NodeId.of(letter + i)).toList();
  }

  private NetworkSettings network() {
    List<Domain> regions = new ArrayList<>();
    for (int region = 0; region < script.regions(); region++) {
      List<NodeId> nodes = new ArrayList<>(region == 0 ? servers() : List.of());
      for (int client = 1; client <= script.load().clients(); client++) {
        if (client % script.regions() == region) {
          nodes.add(NodeId.of("c" + client));
        }
      }
      regions.add(new Domain(Request.regionName(region), nodes, List.of()));
    }
    return new NetworkSettings(
        LinkSettings.calm(new Distribution.Constant(Duration.ZERO)),
        List.of(),
        true,
        script.regions() == 1
            ? Geography.NONE
            : Geography.of(new Domains(regions, List.of(), List.of())),
        Optional.empty(),
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  private WorkloadSettings workload() {
    Script.Load load = script.load();
    Share writes = new Share((1 - load.readShare()) / 2);
    boolean isClosed = load.loop() == Script.Loop.CLOSED;
    // Every shard gets the same number of keys.
    int keys = script.shards() * Math.ceilDiv(1_000, script.shards());
    return new WorkloadSettings(
        "kv",
        load.clients(),
        isClosed ? Optional.empty() : Optional.of(new Rate(load.rate())),
        new WorkloadSettings.Keys(keys, WorkloadSettings.Popularity.UNIFORM),
        Map.of("get", new Share(load.readShare()), "put", writes, "append", writes),
        Duration.ofNanos(load.timeout()),
        load.open(),
        load.loop() == Script.Loop.CONSTANT
            ? Optional.of(new Arrivals.Constant())
            : Optional.empty(),
        isClosed && load.think() > 0
            ? Optional.of(new Distribution.Exponential(Duration.ofNanos(load.think())))
            : Optional.empty(),
        Optional.empty());
  }

  private List<FaultAction> faults() {
    List<FaultAction> faults = new ArrayList<>();
    for (int i = 0; i < script.incidents().size(); i++) {
      String id = faultId(i);
      Effect stop =
          new Effect.Stop(new Target.Named(List.of(servers().get(i))), Effect.Stop.USUAL_GRACE);
      script
          .incidents()
          .get(i)
          .fault()
          .map(active ->
              new FaultAction(
                  id,
                  new StartCondition.At(Duration.ofNanos(active.from())),
                  Optional.of(Duration.ofNanos(active.length()))
                      .filter(length -> active.to() < script.duration()),
                  stop))
          .ifPresent(faults::add);
    }
    return faults;
  }

  @Override
  public Node<Injected> node(Context<Injected> context) {
    return new Node<>() {
      @Override
      public void start() {}

      @Override
      public void receive(NodeId from, Injected message) {}

      @Override
      public void stop(Shutdown shutdown) {
        Injected signal = new Injected(servers().indexOf(context.self()));
        clients().forEach(client -> context.send(client, signal));
        shutdown.exit();
      }

      @Override
      public Record view() {
        return new View();
      }
    };
  }

  @Override
  public Client<Injected, ?, ?> client(String service, Context<Injected> context) {
    return new ScriptedClient(script, context);
  }

  @Override
  public List<Invariant> invariants() {
    return List.of();
  }

  /** It stores nothing. */
  @Override
  public boolean isLinearizable(String name) {
    return false;
  }

  @Override
  public FaultBudget budget() {
    return FaultBudget.majority(servers().size());
  }

  @Override
  public Recovery recovery() {
    Duration bound = Duration.ofNanos(4 * script.load().timeout());
    return new Recovery(new Distribution.Constant(Duration.ZERO), bound, servers().size());
  }

  private static final class ScriptedClient implements Client<Injected, KvOperation, KvResult> {
    private final Script script;
    private final Context<Injected> context;
    private final BitSet injected = new BitSet();
    private final PriorityQueue<Task> tasks =
        new PriorityQueue<>(Comparator.comparingLong(Task::time));
    private final Timer timer;
    private final long origin;

    private record Task(long time, Runnable action) {}

    ScriptedClient(Script script, Context<Injected> context) {
      this.script = script;
      this.context = context;
      this.timer = context.timer("respond", this::runNextTask);
      this.origin = context.nanoTime();
    }

    @Override
    public void start() {}

    @Override
    public void receive(NodeId from, Injected message) {
      injected.set(message.incident());
    }

    @Override
    public void invoke(KvOperation operation, Consumer<Outcome<KvResult>> done) {
      invoke(operation, Long.MAX_VALUE, new OperationLabels(), done);
    }

    @Override
    public void invoke(
        KvOperation operation,
        long timeoutNanos,
        OperationLabels labels,
        Consumer<Outcome<KvResult>> done) {
      Request request = script.request(context.self(), operation, now());
      if (script.shards() > 1) {
        labels.subject(request.shard());
      }
      submit(request, labels, done);
    }

    private void submit(Request request, OperationLabels labels, Consumer<Outcome<KvResult>> done) {
      Script.Response response = script.respond(request, now(), injected::get);
      response.error().ifPresent(labels::error);
      KvResult result =
          request.kind().equals("get")
              ? new KvResult.Found(Optional.empty())
              : new KvResult.Written();
      switch (response.type()) {
        case SUCCESS -> at(response.time(), () -> done.accept(new Outcome.Ok<>(result)));
        case ERROR -> at(response.time(), () -> done.accept(new Outcome.Failed<>("scripted")));
        case STALLED -> at(response.time(), () -> submit(request, labels, done));
        case NONE -> {}
      }
    }

    private void at(long time, Runnable action) {
      tasks.add(new Task(time, action));
      restartTimer();
    }

    private void runNextTask() {
      tasks.remove().action().run();
      restartTimer();
    }

    private void restartTimer() {
      if (!tasks.isEmpty()) {
        timer.restart(tasks.element().time() - now());
      }
    }

    private long now() {
      return context.nanoTime() - origin;
    }

    @Override
    public Record view() {
      return new View();
    }
  }
}
