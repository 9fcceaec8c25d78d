package com.example.handoff;

import com.example.handoff.Coordinator.Assignment;
import com.example.handoff.Coordinator.MoveStarted;
import com.example.handoff.Message.Redirect;
import com.example.handoff.Message.Reply;
import com.example.handoff.Message.Request;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.random.Distribution;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Tier;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Makes the sharded store available to scenarios. */
public final class HandoffProtocol extends DeclaredProtocol<HandoffConfig> {
  private static final Tier COORDINATORS =
      new Tier("coordinators", 'm', /* usual= */ 1, /* least= */ 1);
  private static final Duration CLIENT_RETRY = Duration.ofMillis(150);
  private static final Duration CLIENT_BACKOFF = Duration.ofMillis(20);
  private static final Duration RECOVERS_WITHIN = Duration.ofSeconds(5);

  private record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public HandoffProtocol() {
    super(
        ProtocolSpec.named("handoff", "A key-value store whose coordinator moves shards by load.")
            .services("kv")
            .tiers(Tier.SERVERS, COORDINATORS)
            .flaw(
                new Flaw(
                    "H01",
                    "A shard moves without its reply cache.",
                    "deduplication state lost in a migration"),
                HandoffRules.RepliesStayBehind::new)
            .flaw(
                new Flaw(
                    "H02",
                    "Snapshots omit the shards that a server has given away.",
                    "tombstone lost in compaction"),
                HandoffRules.SnapshotSkipsAbsentShards::new)
            .flaw(
                new Flaw(
                    "H03",
                    "The source freezes a shard only in memory.",
                    "fence that a restart lifts"),
                HandoffRules.VolatileFreeze::new)
            .flaw(
                new Flaw(
                    "H04",
                    "The target confirms a shard before it is durable.",
                    "acknowledgement before sync"),
                HandoffRules.StagedBeforeSync::new)
            .flaw(
                new Flaw(
                    "H05",
                    "The confirmation of an earlier attempt completes a move.",
                    "stale response"),
                HandoffRules.ConfirmsByShard::new)
            .flaw(
                new Flaw(
                    "H06",
                    "The coordinator does not log that it aborted a move.",
                    "decision lost in a restart"),
                HandoffRules.VolatileAbort::new));
  }

  @Override
  public HandoffConfig defaults() {
    return new HandoffConfig(/* shards= */ 6, /* compactEvery= */ 100);
  }

  @Override
  public void checkUpgrade(HandoffConfig before, HandoffConfig after) {
    if (before.shards() != after.shards()) {
      throw new IllegalArgumentException(
          "shards cannot change in an upgrade, because keys are hashed to them");
    }
  }

  @Override
  public Deployment<Message> deploy(
      HandoffConfig config, List<NodeId> nodes, Optional<String> flaw) {
    HandoffRules rules = rules(flaw, HandoffRules::new);
    List<NodeId> servers = Tier.SERVERS.among(nodes);
    List<NodeId> coordinators = COORDINATORS.among(nodes);
    if (coordinators.size() != 1) {
      throw new IllegalArgumentException("handoff has one coordinator, got " + coordinators.size());
    }
    List<Assignment> initial =
        IntStream.range(0, config.shards())
            .mapToObj(shard -> new Assignment(shard, 0, servers.get(shard % servers.size())))
            .toList();
    // The other shards stay available while a node is down, but a write to any key needs them all.
    Recovery recovery =
        new Recovery(
            new Distribution.Constant(Duration.ofMillis(1)), RECOVERS_WITHIN, nodes.size());
    return new Cluster(
        new DeploymentSpec<Message>(name())
            .role(
                "servers",
                servers,
                /* mayStop= */ Math.min(1, servers.size() - 1),
                context ->
                    new ShardServer(
                        context, coordinators.getFirst(), initial, config.compactEvery(), rules))
            .role(
                "coordinators",
                coordinators,
                /* mayStop= */ 1,
                context -> new Coordinator(context, servers, initial, config.compactEvery(), rules))
            .client(context ->
                new RpcClient<Message, KvOperation, KvResult>(
                        context,
                        servers,
                        CLIENT_RETRY,
                        Request::new,
                        Reply.class,
                        Reply::id,
                        Reply::result)
                    .followLeader(Redirect.class, Redirect::id, Redirect::owner, CLIENT_BACKOFF))
            .invariants(() -> new Ownership().invariants())
            .mustSee("moved", MoveStarted.class)
            .recovery(() -> recovery));
  }
}
