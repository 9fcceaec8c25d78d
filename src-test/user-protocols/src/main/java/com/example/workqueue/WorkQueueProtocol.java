package com.example.workqueue;

import com.example.workqueue.Message.Enqueue;
import com.example.workqueue.Message.Receipt;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Tier;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The workers {@code w1} onwards, the broker {@code b1} and the store {@code s1}. */
public final class WorkQueueProtocol extends DeclaredProtocol<WorkQueueProtocol.Config> {
  private static final Tier WORKERS = new Tier("workers", 'w', 3, 1);
  private static final Tier BROKERS = new Tier("brokers", 'b', 1, 1);
  private static final Tier STORES = new Tier("stores", 's', 1, 1);
  private static final Duration PRODUCER_RETRY = Duration.ofMillis(100);

  /** Enough for one worker to drain a full queue whose tasks all belong to one account. */
  private static final Duration DRAIN_TIME = Duration.ofSeconds(10);

  /** The settings of {@code workqueue}. */
  public record Config(
      @About("How many events are logged between two snapshots.") int compactEvery) {}

  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public WorkQueueProtocol() {
    super(
        ProtocolSpec.named("workqueue", "A durable work queue with leases and fencing.")
            .services("deposits")
            .tiers(WORKERS, BROKERS, STORES)
            .flaw(
                new Flaw(
                    "requeue-at-back",
                    "An expired task goes to the back of the queue.",
                    "redelivery out of order"),
                Rules.RequeueAtBack::new)
            .flaw(
                new Flaw(
                    "timeouts-not-rearmed",
                    "Recovered leases never expire.",
                    "timers lost in a restart"),
                Rules.TimeoutsNotRearmed::new)
            .flaw(
                new Flaw(
                    "counter-from-queue",
                    "The task counter is derived from a snapshot's tasks.",
                    "identifiers reused after compaction"),
                Rules.CounterFromQueue::new)
            .flaw(
                new Flaw(
                    "watermark-off-by-one",
                    "The last booked task does not count as booked.",
                    "an off-by-one in deduplication"),
                Rules.WatermarkOffByOne::new)
            .flaw(
                new Flaw(
                    "volatile-fence",
                    "The store logs a token only with a result.",
                    "a promise that is not durable"),
                Rules.VolatileFence::new)
            .flaw(
                new Flaw(
                    "fenced-means-done",
                    "A fenced worker reports its task as complete.",
                    "a conflict taken for success"),
                Rules.FencedMeansDone::new));
  }

  @Override
  public Config defaults() {
    return new Config(50);
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    Rules rules = rules(flaw, Rules::new);
    List<NodeId> workers = WORKERS.among(nodes);
    List<NodeId> brokers = BROKERS.among(nodes);
    List<NodeId> stores = STORES.among(nodes);
    if (brokers.size() != 1 || stores.size() != 1) {
      throw new IllegalArgumentException("workqueue has one broker and one store");
    }
    // Any node may stop: the queue then stalls at worst, and resumes when the node is back.
    return new Cluster(
        new DeploymentSpec<Message>(name())
            .role(
                "workers",
                workers,
                /* mayStop= */ workers.size(),
                context -> new Worker(context, brokers.getFirst(), stores.getFirst(), rules))
            .role(
                "brokers",
                brokers,
                /* mayStop= */ 1,
                context -> new Broker(context, config.compactEvery(), rules))
            .role(
                "stores",
                stores,
                /* mayStop= */ 1,
                context -> new ResultStore(context, config.compactEvery(), rules))
            .client(context ->
                new RpcClient<>(
                    context,
                    brokers,
                    PRODUCER_RETRY,
                    Enqueue::new,
                    Receipt.class,
                    Receipt::id,
                    Receipt::ticket))
            .invariants(() -> new Audit().invariants())
            .neverDecreases("tokens-increase", Audit.Delivered.class, Audit.Delivered::token)
            .recovery(() ->
                new Recovery(
                    new Distribution.Constant(Duration.ofMillis(1)), DRAIN_TIME, nodes.size())));
  }
}
