package dev.faultline.protocols.cache.system;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Invariant;
import dev.faultline.check.Sometimes;
import dev.faultline.check.Validation;
import dev.faultline.disk.Disk;
import dev.faultline.figures.MetricCollector;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.RestartDetector;
import dev.faultline.order.Administrator;
import dev.faultline.protocols.cache.CacheMessage;
import dev.faultline.protocols.cache.CacheServer;
import dev.faultline.protocols.cache.CacheSetup;
import dev.faultline.protocols.cache.client.CachingClient;
import dev.faultline.protocols.cache.invariants.CacheInvariants;
import dev.faultline.protocols.cache.invariants.DatabaseHistoryCheck;
import dev.faultline.protocols.cache.metrics.CacheStampedeMetricCollector;
import dev.faultline.protocols.cache.metrics.DatabaseLoadMetricCollector;
import dev.faultline.protocols.cache.metrics.StaleEntryMetricCollector;
import dev.faultline.service.ConsistencyCheckLookup;
import dev.faultline.service.Service;
import dev.faultline.simulation.ConfigProblem;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.ForwardingDeployment;
import dev.faultline.simulation.GuaranteedConsistencyModels;
import dev.faultline.simulation.LayeredDeployment;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.NodeId;
import dev.faultline.work.Period;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A store with a cache in front of it. The store's servers run unchanged. Only clients get the
 * messages of both, which therefore need no common type.
 */
record CachedDeployment(Deployment<Object> backend, List<NodeId> storeNodes, CacheSetup cache)
    implements ForwardingDeployment<Object>, LayeredDeployment, MetricCollector.Provider {
  private static final String DATABASE = "database";

  @Override
  public Deployment<Object> delegate() {
    return backend;
  }

  private boolean isCache(NodeId server) {
    return cache.nodes().contains(server);
  }

  @SuppressWarnings("unchecked") // A cache node gets only the cache's messages.
  @Override
  public Node<Object> node(Context<Object> context) {
    Node<?> node =
        isCache(context.self())
            ? new CacheServer(
                context.embed(message -> message), cache, RestartDetector.isRestart(context))
            : backend.node(context);
    return (Node<Object>) node;
  }

  @SuppressWarnings("unchecked") // The workload draws the operations of the client's service.
  @Override
  public Client<Object, ?, ?> client(String service, Context<Object> context) {
    return new CachingClient(
        context.embed(message -> message),
        cache,
        (Client<Object, Object, Object>) backend.client(service, context));
  }

  @Override
  public void format(NodeId server, Disk disk) {
    if (!isCache(server)) {
      backend.format(server, disk);
    }
  }

  @Override
  public Optional<Function<Context<Object>, Administrator<Object>>> administrator() {
    return backend
        .administrator()
        .map(program ->
            program.andThen(admin -> new CachedStoreAdministrator<>(admin, cache.nodes())));
  }

  @Override
  public Class<?> layerMessages() {
    return CacheMessage.class;
  }

  /** Any invalidation can be lost, so no configuration guarantees a consistency model. */
  @Override
  public boolean isLinearizable(String service) {
    return false;
  }

  @Override
  public List<ConsistencyModel> guarantees(String service) {
    return List.of();
  }

  /** Leaves out {@code eventual}, whose final reads the cache would answer. */
  @Override
  public List<Validation> backendChecks(Service service) {
    return GuaranteedConsistencyModels.of(backend, service.name())
        .strongestOf(ConsistencyCheckLookup.models(service))
        .stream()
        .filter(model -> model != ConsistencyModel.EVENTUAL)
        .<Validation>map(
            model -> new DatabaseHistoryCheck(ConsistencyCheckLookup.of(service, model)))
        .toList();
  }

  @Override
  public List<Invariant> invariants() {
    return concat(backend.invariants(), CacheInvariants.all(cache.config(), cache.store()));
  }

  @Override
  public List<Sometimes> sometimes() {
    return concat(backend.sometimes(), CacheConfigGenerator.goals());
  }

  @Override
  public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    Period period = new Period(warmUpNanos, durationNanos, /* window= */ 1);
    return concat(
        List.of(
            new DatabaseLoadMetricCollector(cache.store(), period),
            new CacheStampedeMetricCollector(period),
            new StaleEntryMetricCollector(cache.store(), period)),
        backend
            .capability(MetricCollector.Provider.class)
            .map(store -> store.collectors(warmUpNanos, durationNanos))
            .orElse(List.of()));
  }

  @Override
  public List<NodeId> standaloneServers() {
    return cache.nodes();
  }

  @Override
  public SequencedMap<String, List<NodeId>> groups() {
    SequencedMap<String, List<NodeId>> groups = new LinkedHashMap<>(backend.groups());
    groups.put(DATABASE, storeNodes);
    groups.put(CacheLayerFactory.TIER.name(), cache.nodes());
    return groups;
  }

  /** Every cache node may stop; the group {@code database} keeps the store's own limit. */
  @Override
  public FaultBudget budget() {
    return withStopped(backend.budget().stopped() + cache.nodes().size());
  }

  @Override
  public FaultBudget budget(String group) {
    if (group.equals(CacheLayerFactory.TIER.name())) {
      return withStopped(cache.nodes().size());
    }
    return group.equals(DATABASE) ? backend.budget() : backend.budget(group);
  }

  private FaultBudget withStopped(int stopped) {
    FaultBudget store = backend.budget();
    return new FaultBudget(
        stopped, store.wiped(), store.clocks(), store.diskDamage(), store.timing());
  }

  @Override
  public List<Timeout> timeouts() {
    return concat(
        backend.timeouts(),
        List.of(
            new Timeout(
                "cache.timeout",
                cache.config().timeout(),
                Timeout.Waiting.CLIENTS,
                1,
                "every read goes to the database")));
  }

  @Override
  public Recovery recovery() {
    return withCache(backend.recovery());
  }

  /** Cache nodes count among the servers that are up, and must not stand in for the store's. */
  private Recovery withCache(Recovery ofBackend) {
    Recovery store = ofBackend.delayedBy(cache.config().timeout());
    return store.orLater(
        new Recovery(store.latency(), Duration.ZERO, store.core() + cache.nodes().size()));
  }

  @Override
  public boolean mayLead(NodeId server) {
    return !isCache(server) && backend.mayLead(server);
  }

  @Override
  public List<ConfigProblem> misfits(RunSettings run) {
    return concat(backend.misfits(run), new CacheConfigWarnings(cache.config(), run).misfits());
  }

  /** Clients suspect a cache node that does not answer. */
  @Override
  public boolean detectsFailures() {
    return true;
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
