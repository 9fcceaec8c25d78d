package com.example.outbox;

import com.example.outbox.OutboxMessage.Reply;
import com.example.outbox.OutboxMessage.Request;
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
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Deploys a database, its relays, a broker and a consumer. */
public final class OutboxProtocol extends DeclaredProtocol<OutboxConfig> {
  static final NodeId DATABASE = NodeId.of("d1");
  static final NodeId BROKER = NodeId.of("b1");
  private static final NodeId CONSUMER = NodeId.of("s1");
  private static final Tier RELAYS = new Tier("relays", 'r', 2, 2);
  private static final long BACKLOG_DRAIN_MS = 120_000;

  record Pipeline(DeploymentSpec<OutboxMessage> spec)
      implements DeclaredDeployment<OutboxMessage> {}

  public OutboxProtocol() {
    super(
        ProtocolSpec.named(
                "outbox",
                "A transactional outbox with leased relays, a broker and an idempotent consumer.")
            .services("kv")
            .tiers(
                RELAYS,
                new Tier("databases", 'd', 1, 1),
                new Tier("brokers", 'b', 1, 1),
                new Tier("subscribers", 's', 1, 1))
            .flaw(
                new Flaw(
                    "retries-exhausted",
                    "A batch that ran out of retries is marked as published.",
                    "a swallowed error"),
                OutboxRules.RetriesExhausted::new)
            .flaw(
                new Flaw(
                    "sequence-reset",
                    "A restart derives the sequence from the remaining rows.",
                    "AUTO_INCREMENT of InnoDB before MySQL 8.0"),
                OutboxRules.SequenceReset::new)
            .flaw(
                new Flaw(
                    "zombie-relay",
                    "Each relay has its own producer id.",
                    "a lease without fencing"),
                OutboxRules.ZombieRelay::new)
            .flaw(
                new Flaw(
                    "separate-checkpoint",
                    "The checkpoint commits after the entries.",
                    "a dual write"),
                OutboxRules.SeparateCheckpoint::new)
            .flaw(
                new Flaw(
                    "early-retry-ack",
                    "The broker acknowledges a retry at once.",
                    "an acknowledgement before the sync"),
                OutboxRules.EarlyRetryAck::new)
            .flaw(
                new Flaw(
                    "volatile-window",
                    "The consumer restarts with an empty window.",
                    "deduplication in memory only"),
                OutboxRules.VolatileWindow::new));
  }

  @Override
  public OutboxConfig defaults() {
    return new OutboxConfig(1_000, 50, 200, 8, 16, 500);
  }

  @Override
  public void check(OutboxConfig config) {
    if (config.deduplicationWindow() < config.batchSize()) {
      throw new IllegalArgumentException("deduplicationWindow must be at least batchSize");
    }
  }

  @Override
  public Deployment<OutboxMessage> deploy(
      OutboxConfig config, List<NodeId> nodes, Optional<String> flaw) {
    List<NodeId> relays = RELAYS.among(nodes);
    if (nodes.size() != relays.size() + 3) {
      throw new IllegalArgumentException("outbox has one database, one broker and one subscriber");
    }
    OutboxRules rules = rules(flaw, OutboxRules::new);
    Duration timeout = Duration.ofMillis(config.requestTimeoutMs());
    Duration bound =
        timeout.multipliedBy(10).plusMillis(2L * config.leaseMs() + 2L * config.pollIntervalMs());
    // Any server may stop, but the pipeline drains only when all are back.
    Recovery recovery =
        new Recovery(new Distribution.Constant(Duration.ofMillis(1)), bound, nodes.size())
            .restingWithin(bound.plusMillis(BACKLOG_DRAIN_MS));
    return new Pipeline(
        new DeploymentSpec<OutboxMessage>(name())
            .role("relays", relays, 1, context -> new MessageRelay(context, config, rules))
            .role(
                "databases",
                List.of(DATABASE),
                1,
                context -> new DatabaseServer(context, config, rules))
            .role(
                "brokers", List.of(BROKER), 1, context -> new MessageBroker(context, config, rules))
            .role(
                "subscribers",
                List.of(CONSUMER),
                1,
                context -> new IdempotentConsumer(context, config, rules))
            .leaders(relays)
            .client(context ->
                new RpcClient<>(
                    context,
                    List.of(DATABASE),
                    timeout,
                    Request::new,
                    Reply.class,
                    Reply::id,
                    Reply::result))
            .invariants(() -> new DeliveryChecker().invariants())
            .recovery(() -> recovery));
  }
}
