package dev.faultline.protocols.counter.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.counter.CounterFact.ChangeAsked;
import dev.faultline.protocols.counter.CounterFact.ChangeConfirmed;
import dev.faultline.protocols.counter.CounterFact.CounterIs;
import dev.faultline.protocols.counter.CounterFact.CountersEmpty;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The base class of invariants that check the servers' counter values at quiescence. */
abstract class QuiescentValueInvariant extends NamedInvariant {
  private final List<NodeId> servers;

  /** The last reported value, by server and counter; never iterated. */
  private final Map<NodeId, Map<String, Sighting>> values = new HashMap<>();

  /** All counters, in the order of their first appearance. */
  private final Set<String> counters = new LinkedHashSet<>();

  /** A server's value of a counter, with the fact that reported it if there is one. */
  record ReplicaValue(NodeId server, long value, List<Sighting> evidence) {}

  QuiescentValueInvariant(String name, String reason, List<NodeId> servers) {
    super(
        "counter/" + name,
        reason,
        List.of(ChangeAsked.class, ChangeConfirmed.class, CountersEmpty.class, CounterIs.class));
    this.servers = servers;
  }

  @Override
  public final Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case CounterIs is -> Optional.of(new FactAssertion(is.counter(), Long.toString(is.value())));
      case ChangeConfirmed confirmed ->
          Optional.of(new FactAssertion(confirmed.counter(), Long.toString(confirmed.value())));
      default -> Optional.empty();
    };
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch (fact) {
      case CountersEmpty begun -> values.remove(node);
      case CounterIs is -> {
        counters.add(is.counter());
        values
            .computeIfAbsent(node, none -> new HashMap<>())
            .put(is.counter(), verdicts.sighting());
      }
      case ChangeAsked asked -> counters.add(asked.counter());
      default -> {}
    }
  }

  @Override
  public final boolean judgesRest() {
    return true;
  }

  @Override
  public final void atRest(Verdicts verdicts) {
    for (String counter : counters) {
      if (isViolated(
          counter, servers.stream().map(server -> copy(server, counter)).toList(), verdicts)) {
        return;
      }
    }
  }

  private ReplicaValue copy(NodeId server, String counter) {
    Sighting reported = values.getOrDefault(server, Map.of()).get(counter);
    return reported == null
        ? new ReplicaValue(server, 0, List.of())
        : new ReplicaValue(server, ((CounterIs) reported.fact()).value(), List.of(reported));
  }

  /** Checks one counter, and returns whether it reported a violation. */
  abstract boolean isViolated(String counter, List<ReplicaValue> copies, Verdicts verdicts);

  static List<Sighting> mergeEvidence(List<Sighting> one, List<Sighting> other) {
    return inOrder(Stream.concat(one.stream(), other.stream()).toArray(Sighting[]::new));
  }
}
