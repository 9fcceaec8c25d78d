package dev.faultline.protocols.coordination.system;

import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationFact;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.invariants.CoordinationInvariants;
import dev.faultline.protocols.kit.DeploymentSpec;
import dev.faultline.protocols.logs.InnerNode;
import dev.faultline.protocols.replicated.ReplicatedLog;
import dev.faultline.simulation.Recovery;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.Timeout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Builds the deployment spec of a system that runs on top of a coordination service. */
public final class EnsembleDeploymentBuilder {
  /** The recovery time in leases. Delayed heartbeats can keep a dead session alive for many. */
  private static final int RECOVERY_LEASES = 20;

  /** The time to quiescence in leases. Each new leader restarts the lease of a dead client. */
  private static final int QUIESCENCE_LEASES = 10;

  /** The number of log commands that are allowed for one client operation. */
  private static final int COMMANDS = 4;

  private EnsembleDeploymentBuilder() {}

  /**
   * Declares the servers of the service with their invariants, coverage goals and timeouts.
   *
   * @param wrap puts a message of the service into the system's envelope
   * @param own adds the system's own roles, client, invariants and coverage goals
   */
  public static <M> DeploymentSpec<M> of(
      String name,
      Ensemble ensemble,
      Function<CoordinationMessage, M> wrap,
      Consumer<DeploymentSpec<M>> own) {
    return withServer(
        name,
        ensemble,
        context -> new InnerNode<>(ensemble.server(context.embed(wrap)), CoordinationMessage.class),
        own);
  }

  /** Like {@link #of}, but the caller creates the nodes of the service's servers. */
  static <M> DeploymentSpec<M> withServer(
      String name,
      Ensemble ensemble,
      Function<Context<M>, Node<M>> server,
      Consumer<DeploymentSpec<M>> own) {
    ReplicatedLog<?> log = ensemble.log().system();
    Duration lease = ensemble.config().lease();
    DeploymentSpec<M> spec =
        new DeploymentSpec<M>(name)
            .role(Tier.SERVERS.name(), ensemble.servers(), log.budget().stopped(), server)
            .leaders(ensemble.servers())
            .contended() // All who want the same lock or election wait for each other.
            .format((node, disk) -> {
              if (ensemble.servers().contains(node)) {
                ensemble.log().format(node, disk);
              }
            })
            .timeouts(log.timeouts())
            .timeouts(
                List.of(
                    new Timeout(
                        "lease",
                        lease,
                        Timeout.Waiting.CLIENTS,
                        1,
                        "sessions expire before their clients can renew them")));
    own.accept(spec);
    return spec.invariants(() -> CoordinationInvariants.ofService(name))
        .invariants(log::rulesInside)
        .maySee("session-ended", CoordinationFact.SessionEnded.class)
        .maySee("session-lost-by-the-living", CoordinationFact.SessionLost.class)
        .recovery(() -> recovery(ensemble, spec.requiredServers()));
  }

  /**
   * Returns the recovery phase. Its time limit allows for the log to elect a leader, for the
   * sessions of dead clients to end and release what they held, and for the clients to take turns,
   * during which the leader may change once more.
   */
  private static Recovery recovery(Ensemble ensemble, int requiredServers) {
    Recovery log = ensemble.log().system().recovery();
    Duration lease = ensemble.config().lease();
    Duration bound =
        log.bound()
            .multipliedBy(2)
            .plus(lease.multipliedBy(RECOVERY_LEASES))
            .plus(log.catchUp().multipliedBy(ensemble.entries()));
    return new Recovery(
        log.latency(),
        log.sync(),
        bound,
        log.catchUp().multipliedBy(COMMANDS),
        lease,
        requiredServers,
        Optional.empty(),
        lease.multipliedBy(QUIESCENCE_LEASES));
  }
}
