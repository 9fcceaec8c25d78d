package dev.faultline.maelstrom.workload;

import dev.faultline.check.ConsistencyModel;
import dev.faultline.check.Model;
import dev.faultline.check.Validation;
import dev.faultline.figures.MetricCollector;
import dev.faultline.history.Operation;
import dev.faultline.metrics.HistoryMetricCollector;
import dev.faultline.service.DefaultLoad;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.ProtocolSpecificService;
import dev.faultline.service.ServiceRegistry;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.workload.FinalOperations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One of Maelstrom's workloads, under Maelstrom's name. A line in {@code
 * META-INF/services/dev.faultline.service.Service} registers it. Every command instantiates all
 * services, so constructors and static initializers should not load the JSON library.
 */
public interface MaelstromWorkload
    extends ProtocolSpecificService, DefaultTimeout, DefaultLoad, MetricCollector.Provider {
  String PROTOCOL = "maelstrom";

  /** The time for which Maelstrom's clients wait for a reply. */
  Duration TIMEOUT = Duration.ofSeconds(5);

  /** The time in which a node must answer {@code init}. */
  Duration INIT_TIMEOUT = Duration.ofSeconds(10);

  /** Returns all workloads, by name. */
  static List<MaelstromWorkload> all() {
    return ServiceRegistry.ownedBy(PROTOCOL).stream().map(MaelstromWorkload.class::cast).toList();
  }

  /** Returns the workload of this name, even if a user's service has it too. */
  static MaelstromWorkload named(String name) {
    return all().stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
  }

  @Override
  default String protocol() {
    return PROTOCOL;
  }

  ClientSession newSession();

  /**
   * Returns the names of the {@link WorkloadOptions} that it uses; stating another gives a warning.
   */
  default List<String> optionNames() {
    return List.of();
  }

  /** Returns the workload that a run with these options uses, with the same kinds of operation. */
  default MaelstromWorkload with(WorkloadOptions options) {
    return this;
  }

  /** Returns how long Maelstrom's clients wait for a reply with this value of {@code --latency}. */
  default Duration timeoutFor(Duration latency) {
    return defaultTimeout();
  }

  /** Returns the workload that a run with these nodes uses. */
  default MaelstromWorkload forNodes(List<NodeId> nodes) {
    return this;
  }

  /** Returns the request that each incarnation of a node must answer before it gets operations. */
  default Optional<SetUpRequest> setUp(List<NodeId> nodes) {
    return Optional.empty();
  }

  /**
   * Returns a function that creates the operations which a client performs 10 s after the faults
   * and the load have ended; empty if the run ends at once. {@link #isFinal} recognizes them in the
   * history.
   *
   * @param history the operations so far, which have all ended
   */
  default Optional<Function<NodeId, FinalOperations>> finalOperations(List<Operation> history) {
    return Optional.empty();
  }

  /** Returns the consistency models that are checked if a scenario lists no checks. */
  default List<ConsistencyModel> guarantees() {
    return List.of();
  }

  /** Creates the workload's own checks for one run. Their names begin with its name and a slash. */
  default List<Validation> checks() {
    return List.of();
  }

  /** Returns whether a success of this operation is an {@code ok} in Maelstrom's history. */
  default boolean countsAsOk(Record operation) {
    return true;
  }

  /** Adds the checks that all workloads have; override {@link #checks} instead. */
  @Override
  default List<Validation> rules() {
    return Stream.concat(
            checks().stream(),
            Stream.of(new ReplyFormatCheck(this), new OperationStatsCheck(this))
                .map(CompleteRunCheck::new))
        .toList();
  }

  /** Creates the collectors of its figures; a {@link HistoryMetricCollector} gets the history. */
  @Override
  default List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
    return List.of();
  }

  @Override
  default Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  default Duration defaultTimeout() {
    return TIMEOUT;
  }

  @Override
  default int defaultClients(int servers) {
    return servers;
  }

  @Override
  default Rate defaultRate() {
    return new Rate(5);
  }

  /** Returns a client's node. As in Jepsen, clients are assigned in turn, and never change it. */
  static NodeId nodeOf(NodeId client, List<NodeId> nodes) {
    return nodes.get((Integer.parseInt(client.machine().name().substring(1)) - 1) % nodes.size());
  }

  /** Returns whether an operation is one of the {@link #finalOperations}. */
  static boolean isFinal(Operation operation, long durationNanos) {
    return operation.intended() > durationNanos;
  }

  /** Returns whether an operation left its client's queue. Maelstrom's histories have no others. */
  static boolean wasInvoked(Operation operation) {
    return operation.unsent().isEmpty();
  }
}
