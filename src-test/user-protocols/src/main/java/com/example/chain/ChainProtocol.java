package com.example.chain;

import com.example.chain.Message.Reply;
import com.example.chain.Message.Request;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Tier;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Chain replication on the servers {@code n1} onwards, with the master {@code m1}. */
public final class ChainProtocol extends DeclaredProtocol<ChainConfig> {
  private static final Tier MASTERS = new Tier("masters", 'm', 1, 1);

  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public ChainProtocol() {
    super(
        ProtocolSpec.named("chain", "A key-value store with chain replication.")
            .services("kv")
            .tiers(Tier.SERVERS, MASTERS)
            .flaw(
                new Flaw(
                    "early-retry-reply",
                    "The head answers a retry before the update is committed.",
                    "a dirty reply cache"),
                ChainRules.EarlyRetryReply::new)
            .flaw(
                new Flaw(
                    "read-before-transfer",
                    "A joining tail answers reads before it has the state.",
                    "serving before catching up"),
                ChainRules.ReadBeforeTransfer::new)
            .flaw(
                new Flaw(
                    "forward-before-sync",
                    "A server forwards an update while it syncs it.",
                    "sending before syncing"),
                ChainRules.ForwardBeforeSync::new)
            .flaw(
                new Flaw(
                    "lease-from-receipt",
                    "A lease is counted from the arrival of its grant.",
                    "a lease that outlasts its grant"),
                ChainRules.LeaseFromReceipt::new)
            .flaw(
                new Flaw(
                    "no-grace-period",
                    "A restarted master does not wait for leases to end.",
                    "leases forgotten in a restart"),
                ChainRules.NoGracePeriod::new)
            .flaw(
                new Flaw(
                    "stale-inbox",
                    "Out-of-order updates stay buffered in a new epoch.",
                    "state left from an earlier epoch"),
                ChainRules.StaleInbox::new));
  }

  @Override
  public ChainConfig defaults() {
    return new ChainConfig(
        Duration.ofMillis(50),
        Duration.ofMillis(300),
        Duration.ofMillis(400),
        SharedSettings.DEFAULT);
  }

  @Override
  public void check(ChainConfig config) {
    if (config.lease().compareTo(config.heartbeat().multipliedBy(2)) < 0) {
      throw new IllegalArgumentException("lease must be at least twice the heartbeat");
    }
    // The margin covers a slow clock at the tail and a fast one at the master.
    if (config.failureTimeout().multipliedBy(4).compareTo(config.lease().multipliedBy(5)) < 0) {
      throw new IllegalArgumentException("failureTimeout must be at least 1.25 times the lease");
    }
  }

  @Override
  public void checkUpgrade(ChainConfig from, ChainConfig to) {
    if (!from.lease().equals(to.lease())) {
      throw new IllegalArgumentException("lease must be the same on all servers");
    }
  }

  @Override
  public Deployment<Message> deploy(ChainConfig config, List<NodeId> nodes, Optional<String> flaw) {
    ChainRules rules = rules(flaw, ChainRules::new);
    List<NodeId> servers = Tier.SERVERS.among(nodes);
    List<NodeId> masters = MASTERS.among(nodes);
    if (masters.size() != 1) {
      throw new IllegalArgumentException("chain has one master, got " + masters.size());
    }
    Chain initial = new Chain(1, servers, Optional.empty());
    Duration retry = config.shared().clientRetry();
    Duration bound =
        config.failureTimeout().plus(retry).multipliedBy(2L * nodes.size()).plusSeconds(1);
    return new Cluster(
        new DeploymentSpec<Message>(name())
            .role(
                "servers",
                servers,
                /* mayStop= */ servers.size() - 1,
                context -> new Server(context, config, rules, initial, masters.getFirst()))
            // While the master is down, writes go on, and reads do until the tail's lease ends.
            .role(
                "masters",
                masters,
                /* mayStop= */ 1,
                context -> new Master(context, config, rules, initial))
            .client(context ->
                new RpcClient<>(
                    context, servers, retry, Request::new, Reply.class, Reply::id, Reply::result))
            .clocks(new ClockAssumption.Rates(Drift.parse("5%")))
            .invariants(() -> List.of(new OneHistory()))
            // Any server may be the last member, so progress is promised once all are back.
            .recovery(() ->
                new Recovery(
                    new Distribution.Constant(Duration.ofMillis(1)), bound, nodes.size())));
  }
}
