package com.example.abd;

import dev.faultline.protocols.kit.DeclaredDeployment;
import dev.faultline.protocols.kit.DeclaredProtocol;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Flaw;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Deploys equal servers, of which a minority may stop. The history is the only thing checked. */
public final class AbdProtocol extends DeclaredProtocol<AbdProtocol.Config> {
  private static final String SOURCE = "planted";

  /** There are no settings. */
  public record Config() {}

  record Cluster(DeploymentSpec<Message> spec) implements DeclaredDeployment<Message> {}

  public AbdProtocol() {
    super(
        ProtocolSpec.named("abd", "Multi-writer atomic registers on a majority of replicas.")
            .services("read-write")
            .flaw(
                new Flaw("ABD1", "A read that times out uses the answers that it has.", SOURCE),
                AbdRules.PartialRead::new)
            .flaw(
                new Flaw("ABD2", "A retried write gets a new tag.", SOURCE),
                AbdRules.RetryFromStart::new)
            .flaw(
                new Flaw("ABD3", "A read writes back only if its coordinator is behind.", SOURCE),
                AbdRules.RepairOnlySelf::new)
            .flaw(
                new Flaw("ABD4", "A tag names the client but not the operation.", SOURCE),
                AbdRules.WriterIsClient::new)
            .flaw(
                new Flaw("ABD5", "Phase ids begin again after a restart.", SOURCE),
                AbdRules.NoIncarnation::new)
            .flaw(
                new Flaw("ABD6", "Recovery leaves a torn record in the journal.", SOURCE),
                AbdRules.KeepTornTail::new));
  }

  @Override
  public Config defaults() {
    return new Config();
  }

  @Override
  public Deployment<Message> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    AbdRules rules = rules(flaw, AbdRules::new);
    int minority = (nodes.size() - 1) / 2;
    return new Cluster(
        new DeploymentSpec<Message>(name())
            .role(
                "servers",
                nodes,
                /* mayStop= */ minority,
                context -> new AbdServer(context, nodes, rules))
            .client(context -> new AbdClient(context, nodes, rules)));
  }
}
