package com.example.isr;

import com.example.isr.Msg.Config;
import com.example.isr.Msg.Done;
import com.example.isr.Msg.Redirect;
import com.example.isr.Msg.Request;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Tier;
import dev.faultline.values.About;
import dev.faultline.values.Drift;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Deploys the replicas and their configuration master. */
public final class Isr extends DeclaredProtocol<Isr.Settings> {
  static final NodeId MASTER = NodeId.of("m1");

  /** The timeouts of a replica group. */
  public record Settings(
      @About("The interval between heartbeats.") Duration heartbeat,
      @About("How long a backup's lease lasts; at least three heartbeats.") Duration lease,
      @Inline SharedSettings shared) {
    public Settings {
      if (heartbeat.toMillis() < 10) {
        throw new IllegalArgumentException("heartbeat must be at least 10ms");
      }
    }

    /** The silence before a takeover, which outlasts a lease despite clock drift. */
    Duration grace() {
      return lease.plus(lease.dividedBy(4));
    }
  }

  record Group(DeploymentSpec<Msg> spec) implements DeclaredDeployment<Msg> {}

  public Isr() {
    super(
        ProtocolSpec.named("isr", "Primary-backup replication with an in-sync set and leases.")
            .services("kv")
            .tiers(Tier.SERVERS, new Tier("masters", 'm', 1, 1))
            .flaws(Bug.planted(), Bug::flaw, bug -> bug));
  }

  /** The other replicas join as they would after a failure. */
  static Config initial(List<NodeId> replicas) {
    return new Config(1, 1, replicas.getFirst(), List.of(replicas.getFirst()));
  }

  @Override
  public Settings defaults() {
    return new Settings(
        Duration.ofMillis(50), Duration.ofMillis(300), SharedSettings.fitting(Duration.ZERO));
  }

  @Override
  public void check(Settings settings) {
    if (settings.lease().compareTo(settings.heartbeat().multipliedBy(3)) < 0) {
      throw new IllegalArgumentException("lease must be at least three heartbeats");
    }
  }

  @Override
  public Deployment<Msg> deploy(Settings settings, List<NodeId> nodes, Optional<String> flaw) {
    List<NodeId> replicas = Tier.SERVERS.among(nodes);
    if (nodes.size() != replicas.size() + 1) {
      throw new IllegalArgumentException("isr has one master");
    }
    Bug bug = rules(flaw, () -> Bug.NONE);
    Duration retry = settings.shared().clientRetry();
    Duration bound = settings.grace().plus(retry).multipliedBy(10).plusSeconds(1);
    var latency = new Distribution.Constant(Duration.ofMillis(1));
    return new Group(
        new DeploymentSpec<Msg>(name())
            .role(
                "servers",
                replicas,
                replicas.size() - 1,
                c -> new Replica(c, settings, replicas, bug))
            .role("masters", List.of(MASTER), 1, c -> new Master(c, initial(replicas)))
            .client(c ->
                new RpcClient<>(
                        c, replicas, retry, Request::new, Done.class, Done::id, Done::result)
                    .followLeader(
                        Redirect.class, Redirect::id, Redirect::primary, settings.heartbeat()))
            .clocks(new ClockAssumption.Rates(Drift.parse("5%")))
            .invariants(() -> new Checks().invariants())
            // The last in-sync replica can be any, so all must return.
            .recovery(() -> new Recovery(latency, bound, nodes.size())));
  }
}
