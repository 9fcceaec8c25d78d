package dev.faultline.junit;

import dev.faultline.check.Invariant;
import dev.faultline.check.Verdicts;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.random.SeededRandom;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.RandomizableConfig;
import dev.faultline.trace.Crashed;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Wiped;
import dev.faultline.values.About;
import dev.faultline.values.DataSize;
import dev.faultline.values.Defaults;
import dev.faultline.values.NodeId;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.PropertySection;
import dev.faultline.values.Shorthand;
import dev.faultline.values.Spelled;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A user's protocol that draws its own settings. Each server takes a lease when it starts. */
final class Leases extends DeclaredProtocol<Leases.Config> {
  @UnknownKeyHint(keys = "ttl", advice = "set lease instead")
  record Config(
      @About("How long a lease lasts.") Duration lease,
      @About("The time between renewals; below lease.") Duration renewEvery,
      @About("The stored record of a lease.") Entry entry,
      @About("The properties of a server.") ServerProperties server)
      implements RandomizableConfig {
    @Override
    public Config draw(List<NodeId> servers, SeededRandom random) {
      int seconds = random.at("lease").between(servers.size(), 60);
      Duration drawn = Duration.ofSeconds(seconds);
      return new Config(drawn, random.at("renewEvery").multipleOf(drawn, 0.1, 0.5), entry, server);
    }

    @Override
    public Duration timeScale() {
      return lease;
    }

    @Override
    public Duration maxServiceTime() {
      return renewEvery.dividedBy(100);
    }
  }

  @Shorthand("size")
  record Entry(@About("Its size.") DataSize size, @About("Whether it is synced.") boolean synced) {
    @Defaults static final Entry DEFAULTS = new Entry(new DataSize(100), true);
  }

  @NotSimulated("log.level")
  record ServerProperties(@About("The session timeout.") @Spelled("session.ms") Duration session)
      implements PropertySection {
    @Defaults static final ServerProperties DEFAULTS = new ServerProperties(Duration.ofSeconds(9));
  }

  record Acquired() implements Fact {}

  record Servers(DeploymentSpec<Acquired> spec) implements DeclaredDeployment<Acquired> {}

  Leases() {
    super(ProtocolSpec.named("leases", "Takes a lease on each server."));
  }

  @Override
  public Config defaults() {
    return new Config(
        Duration.ofSeconds(10), Duration.ofSeconds(2), Entry.DEFAULTS, ServerProperties.DEFAULTS);
  }

  @Override
  public void check(Config config) {
    if (config.renewEvery().compareTo(config.lease()) >= 0) {
      throw new IllegalArgumentException("renewEvery must be below lease");
    }
  }

  @Override
  public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    return new Servers(
        new DeploymentSpec<Acquired>(name())
            .role("holders", nodes, 1, Server::new)
            .invariants(() -> List.of(new NothingLost())));
  }

  private record Server(Context<Acquired> context) implements Node<Acquired> {
    @Override
    public void start() {
      context.report(new Acquired());
    }

    @Override
    public void receive(NodeId from, Acquired message) {}

    @Override
    public Record view() {
      return new Acquired();
    }
  }

  private static final class NothingLost implements Invariant {
    @Override
    public String name() {
      return "leases/nothing-lost";
    }

    @Override
    public List<Class<? extends Fact>> observes() {
      return List.of(Acquired.class, Crashed.class, Wiped.class);
    }

    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      if (!(fact instanceof Acquired)) {
        verdicts.violated(List.of(verdicts.sighting()), "%s %s", node, fact.describe());
      }
    }
  }
}
