package leased;

import leased.Message.NotLeader;
import leased.Message.Reply;
import leased.Message.Request;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.kit.RpcClient;
import dev.faultline.protocols.kit.SharedSettings;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.ClockAssumption;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A register on several servers, whose leader serves reads under a lease. <pre>
 * javac -cp 'scenarios/target/dist/faultline/lib/*' -sourcepath leased/src -d leased/classes leased/src/leased/Leased.java
 * ./faultline run leased/leased.yaml --classpath leased/classes
 * </pre>
 */
public final class Leased extends DeclaredProtocol<Config> {
  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public Leased() {
    super(ProtocolSpec.named("leased", "A replicated register with a leader lease.").services("register"));
  }

  @Override public Config defaults() {
    return new Config(Duration.ofMillis(400), Drift.parse("10%"), SharedSettings.DEFAULT);
  }

  @Override public void checkUpgrade(Config config, Config upgraded) {
    if (!upgraded.lease().equals(config.lease())) {
      throw new IllegalArgumentException("lease must not change, because the leader relies on the others' value");
    }
  }

  @Override public Cluster deploy(Config config, List<NodeId> servers, Optional<String> flaw) {
    int majority = servers.size() / 2 + 1;
    Duration retry = config.shared().clientRetry();
    // Elections are random, so the bound allows for many split votes in a row.
    Duration bound = config.lease().multipliedBy(50).plus(retry.multipliedBy(4L * servers.size()));
    return new Cluster(new DeploymentSpec<Message>(name())
        .role("servers", servers, /* mayStop= */ servers.size() - majority,
            context -> new Server(context, config, servers, majority))
        .client(context -> new RpcClient<>(context, servers, retry, Request::new, Reply.class, Reply::id, Reply::result)
            .followLeader(NotLeader.class, NotLeader::id, NotLeader::leader, /* backoff= */ retry.dividedBy(4)))
        .clocks(new ClockAssumption.Rates(config.clockError()))
        .recovery(() -> new Recovery(new Distribution.Constant(Duration.ofMillis(1)), bound, majority))
        .timeouts(List.of(
            new Timeout("lease", config.lease(), Timeout.Waiting.SERVERS, majority, "no server can win an election"),
            new Timeout("clientRetry", retry, Timeout.Waiting.CLIENTS, 1, "clients retry every request")))
        .invariants(() -> List.of(new ExclusiveLease()))
        .mustSee("read-locally", Event.ReadLocally.class));
  }
}
