package dev.faultline.protocols.discovery;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.CoordinationFact.EntryDeleted;
import dev.faultline.protocols.coordination.invariants.DataTreeInvariant;
import dev.faultline.protocols.discovery.DiscoveryFact.Resolved;
import dev.faultline.protocols.discovery.DiscoveryFact.Resolving;
import dev.faultline.trace.Fact;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that no endpoint is served more than its time to live after it left the registry. Without
 * a cache, checks that none is served that had left before the operation began.
 */
final class EndpointTtlInvariant extends DataTreeInvariant {
  private final Duration ttl;

  /** The number of registry entries of each instance; never iterated. */
  private final Map<String, Integer> entries = new HashMap<>();

  private final Map<String, Sighting> lastRemovals = new HashMap<>();

  /** When each client without a cache began its operation; never iterated. */
  private final Map<NodeId, Long> begun = new HashMap<>();

  EndpointTtlInvariant(Duration ttl) {
    super(
        DiscoveryProtocol.NAME + "/endpoints-expire",
        "Operators rely on the time to live when they remove a machine. An endpoint that is served for longer sends calls to a dead or reassigned address.",
        List.of(EntryCreated.class, EntryDeleted.class, Resolving.class, Resolved.class));
    this.ttl = ttl;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    Optional<String> value =
        switch (fact) {
          case EntryDeleted deleted when deleted.owner() != 0 ->
              Optional.of("without " + deleted.data());
          case Resolved resolved -> Optional.of("with " + resolved.instances());
          default -> Optional.empty();
        };
    return value.map(said -> new FactAssertion("the endpoints", said));
  }

  @Override
  protected void judge(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case EntryCreated created when created.owner() != 0 ->
          entries.merge(created.data(), 1, Integer::sum);
      case EntryDeleted deleted when deleted.owner() != 0 -> {
        entries.merge(deleted.data(), -1, Integer::sum);
        lastRemovals.put(deleted.data(), verdicts.sighting());
      }
      case Resolving resolving -> begun.put(node, verdicts.sighting().time());
      case Resolved resolved ->
          resolved.instances().forEach(instance -> served(instance, node, verdicts));
      default -> {}
    }
  }

  private void served(NodeId instance, NodeId client, Verdicts verdicts) {
    if (entries.getOrDefault(instance.name(), 0) > 0) {
      return;
    }
    Sighting now = verdicts.sighting();
    Sighting removal = lastRemovals.get(instance.name());
    if (removal == null) {
      verdicts.violated(
          List.of(now),
          ViolationMessage.of(
              "%s resolved the instance %s, which never registered", client, instance));
    } else if (begun.getOrDefault(client, now.time()) - removal.time() > ttl.toNanos()) {
      verdicts.violated(
          List.of(removal, now),
          ViolationMessage.of(
              "%s resolved the instance %s more than the TTL of %s after it was deregistered",
              client, instance, Durations.format(ttl)));
    }
  }
}
