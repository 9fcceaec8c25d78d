package dev.faultline.protocols.timedlock;

import dev.faultline.check.RootCauseInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.exclusion.ExclusionFact.Locked;
import dev.faultline.protocols.exclusion.Tenure;
import dev.faultline.protocols.timedlock.TimedLockFact.LockRemoved;
import dev.faultline.protocols.timedlock.TimedLockFact.LockTaken;
import dev.faultline.protocols.timedlock.TimedLockMessage.Taken;
import dev.faultline.trace.Emitted;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a server keeps a granted lock until it is released or expires, even across a restart,
 * and that a client only acquires a lock that enough servers have granted to it.
 */
final class LeaseSafetyInvariant extends RootCauseInvariant {
  private final List<NodeId> servers;
  private final int quorum;

  /** The shortest real duration of a lease, on a server whose clock runs fast. */
  private final long leaseNanos;

  // The acknowledged grants. Neither map is ever iterated.
  private final Map<LockAtServer, Sighting> granted = new HashMap<>();

  /** The grants that servers have not yet acknowledged, which a crash may lose. */
  private final Map<PendingGrant, Sighting> unconfirmed = new HashMap<>();

  private record LockAtServer(NodeId server, String lock) {}

  private record PendingGrant(NodeId server, Tenure owner) {}

  LeaseSafetyInvariant(String system, List<NodeId> servers, int quorum, Duration lease) {
    super(
        system + "/leases-kept",
        "A holder relies on its lock for the whole lease. If servers grant it to another client earlier, both write to the resource.",
        List.of(LockTaken.class, LockRemoved.class, Locked.class, Emitted.class));
    this.servers = List.copyOf(servers);
    this.quorum = quorum;
    // The margin of 2% is twice the drift that the fault budget allows.
    this.leaseNanos = lease.minus(lease.dividedBy(50)).toNanos();
  }

  @Override
  public List<Class<?>> watches() {
    return List.of(Taken.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case LockTaken taken -> {
        requireExpired(node, taken.lock(), "gave %s to %s", taken.owner(), verdicts);
        unconfirmed.put(new PendingGrant(node, taken.owner()), verdicts.sighting());
      }
      case Emitted<?> sent when sent.content() instanceof Taken answer && answer.granted() -> {
        Sighting taken = unconfirmed.remove(new PendingGrant(node, answer.owner()));
        if (taken != null) {
          granted.put(new LockAtServer(node, ((LockTaken) taken.fact()).lock()), taken);
        }
      }
      case LockRemoved removed -> {
        if (!removed.owner().equals(removed.by())) {
          requireExpired(node, removed.lock(), "released %s for %s", removed.by(), verdicts);
        }
        unconfirmed.remove(new PendingGrant(node, removed.owner()));
        granted.remove(new LockAtServer(node, removed.lock()));
      }
      case Locked locked -> requireGrants(locked, verdicts);
      default -> {}
    }
  }

  private void requireExpired(
      NodeId server, String lock, String action, Tenure other, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    Sighting grant = liveGrant(server, lock, now.time());
    if (grant != null && !owner(grant).equals(other)) {
      verdicts.violated(
          List.of(grant, now),
          "%s " + action + " while the lease of %s was running",
          server,
          lock,
          other.session().client(),
          owner(grant).session().client());
    }
  }

  private void requireGrants(Locked locked, Verdicts verdicts) {
    Sighting now = verdicts.sighting();
    NodeId client = locked.tenure().session().client();
    List<Sighting> evidence = new ArrayList<>();
    for (NodeId server : servers) {
      Sighting grant = liveGrant(server, locked.lock(), now.time());
      if (grant != null && owner(grant).session().client().equals(client)) {
        evidence.add(grant);
      }
    }
    int grants = evidence.size();
    if (grants < quorum) {
      evidence.add(now);
      verdicts.violated(
          inOrder(evidence.toArray(Sighting[]::new)),
          ViolationMessage.of(
              "%s took the lock %s with unexpired grants from only %d of the %d servers that it needs",
              client, locked.lock(), grants, quorum));
    }
  }

  private @Nullable Sighting liveGrant(NodeId server, String lock, long now) {
    Sighting grant = granted.get(new LockAtServer(server, lock));
    return grant != null && now - grant.time() < leaseNanos ? grant : null;
  }

  private static Tenure owner(Sighting grant) {
    return ((LockTaken) grant.fact()).owner();
  }
}
