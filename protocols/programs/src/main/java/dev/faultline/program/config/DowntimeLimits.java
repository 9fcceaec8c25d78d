package dev.faultline.program.config;

import dev.faultline.fault.Effect;
import dev.faultline.fault.RollingRestarts;
import dev.faultline.fault.Target;
import dev.faultline.simulation.DowntimeBudget;
import dev.faultline.simulation.PlannedFaults;
import dev.faultline.simulation.ReplicaSet;
import dev.faultline.simulation.RunResult;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.capability.StoppableServers;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says which nodes campaigns may stop, and how many at once, according to the settings {@code
 * maxDown}. A node is <em>protected</em> if its role has a limit of 0, or if it is a client and
 * clients have no limit above 0.
 */
public record DowntimeLimits(ProgramConfig config, List<NodeId> servers)
    implements StoppableServers, DowntimeBudget {

  /** Returns whether an effect ends processes or damages disks, unlike a pause or a slow disk. */
  public static boolean stopsOrDamages(Effect effect) {
    return RollingRestarts.stepOf(effect).keepsDown()
        || effect instanceof Effect.Upgrade
        || effect instanceof Effect.FailSyncs
        || effect instanceof Effect.FullDisk
        || effect instanceof Effect.CorruptDisk;
  }

  /** A real server writes to real files. The simulated disk only times and fails its syncs. */
  public boolean canApply(Effect effect, NodeId node) {
    return config.realServerOf(node).isEmpty()
        || !(effect instanceof Effect.FullDisk || effect instanceof Effect.CorruptDisk);
  }

  /** Campaigns omit the faults after which a server needs an operator, whatever its clients do. */
  public boolean mayDraw(Effect effect, NodeId node) {
    return canApply(effect, node)
        && (!(effect instanceof Effect.FailSyncs)
            || config.realServerOf(node).map(RealServerConfig::toleratesFailedSyncs).orElse(true));
  }

  /** Returns whether campaigns may stop a server or client, or damage its disk. */
  public boolean mayStop(NodeId node) {
    return servers.contains(node)
        ? !isProtectedServer(node) && config.maxDown().orElse(1) > 0
        : maxClientsDown() > 0;
  }

  @Override
  public List<NodeId> stoppableServers() {
    return servers.stream().filter(this::mayStop).toList();
  }

  public boolean isProtectedServer(NodeId node) {
    return config.roles().values().stream()
        .anyMatch(role -> role.isProtected() && role.nodes().contains(node));
  }

  public int maxClientsDown() {
    return config.client().maxDown().orElse(0);
  }

  /** Returns the servers that the top-level limit counts, and how many of them may be down. */
  public ReplicaSet tolerated() {
    List<NodeId> counted = servers.stream().filter(node -> !isProtectedServer(node)).toList();
    return new ReplicaSet(counted, config.maxDown().orElse(Math.max(1, (counted.size() - 1) / 2)));
  }

  /** Returns the limits of the roles that are not protected. */
  public Stream<ReplicaSet> ofRoles() {
    return config.roles().values().stream()
        .filter(role -> !role.isProtected())
        .flatMap(role -> role.maxDown().map(most -> new ReplicaSet(role.nodes(), most)).stream());
  }

  /** Returns the stated limits that keep campaigns from stopping all their servers at once. */
  public List<ReplicaSet> binding() {
    return Stream.concat(config.maxDown().map(stated -> tolerated()).stream(), ofRoles())
        .filter(limit -> limit.tolerated() < limit.servers().size())
        .toList();
  }

  @Override
  public List<String> excess(RunResult run) {
    List<String> excess = new ArrayList<>();
    for (ReplicaSet limit : binding()) {
      int down = new DowntimeMeter(run).mostHalted(limit.servers()::contains);
      if (down > limit.tolerated()) {
        excess.add(
            "the faults stopped or paused "
                + down
                + " of "
                + limit.servers().size()
                + " servers at once; maxDown is "
                + limit.tolerated());
      }
    }
    run.faults().stream()
        .filter(span -> span.skipped().isEmpty() && span.takesNodesDown())
        .flatMap(span -> span.nodes().stream())
        .filter(this::isProtectedServer)
        .distinct()
        .forEach(node -> excess.add("the faults stopped " + node + "; its role's maxDown is 0"));
    return excess;
  }

  /** Returns whether generated faults must not overlap, because they could exceed a limit. */
  public boolean isLimited(int clients) {
    return !binding().isEmpty() || (maxClientsDown() > 0 && maxClientsDown() < clients);
  }

  /** Returns the protected nodes that the faults of a run can stop or damage. */
  public List<NodeId> protectedTargets(RunSettings run) {
    return PlannedFaults.of(run)
        .targetsOf(fault -> stopsOrDamages(fault.effect()))
        .flatMap(target -> candidates(target, run.clients()).stream())
        .filter(node -> servers.contains(node) ? isProtectedServer(node) : !mayStop(node))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the nodes among which a target chooses. A protected server is never the leader. */
  public List<NodeId> candidates(Target target, List<NodeId> clients) {
    return switch (target) {
      case Target.Named named -> named.nodes();
      case Target.RandomSets sets -> sets.nodes();
      case Target.Group group -> members(group.name(), clients);
      case Target.RandomOf some -> members(some.group(), clients);
      case Target.Leader leader -> tolerated().servers();
      default -> servers;
    };
  }

  private List<NodeId> members(String group, List<NodeId> clients) {
    ServerRoleConfig role = config.roles().get(group);
    return role == null ? clients : role.nodes();
  }
}
