package tally;

import dev.faultline.figures.MetricCollector;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Recovery;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tally.Message.Reply;
import tally.Message.Request;

public final class TallyProtocol extends DeclaredProtocol<TallyConfig> {
  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message>, MetricCollector.Provider {
    @Override public List<MetricCollector> collectors(long warmUpNanos, long durationNanos) {
      return List.of(new PendingCollector());
    }
  }

  public TallyProtocol() {
    super(ProtocolSpec.named("tally", "Sums on one server.")
        .services("tally")
        .flaw(new Flaw("T01", "Retries are not deduplicated.", "this page"), TallyRules.NoDeduplication::new));
  }

  @Override public TallyConfig defaults() {
    return defaults(Duration.ZERO);
  }

  @Override public TallyConfig defaults(Duration roundTrip) {
    return new TallyConfig(100_000, SharedSettings.fitting(roundTrip));
  }

  @Override public Deployment<Message> deploy(TallyConfig config, List<NodeId> nodes, Optional<String> flaw) {
    TallyRules rules = rules(flaw, TallyRules::new);
    Distribution latency = new Distribution.Constant(Duration.ofMillis(1));
    return new Cluster(new DeploymentSpec<Message>(name())
        .role("servers", nodes, /* mayStop= */ 0, context -> new TallyServer(context, config, rules))
        .client(context -> new RpcClient<>(context, List.of(nodes.getFirst()), config.shared().clientRetry(),
            Request::new, Reply.class, Reply::id, Reply::sum))
        .invariants(() -> List.of(new NothingPending()))
        .mustSee("replied", Pending.class)
        .recovery(() -> new Recovery(latency, config.shared().clientRetry().multipliedBy(10).plusSeconds(1), nodes.size())));
  }
}
