package dev.faultline.protocols.counter.invariants;

import dev.faultline.check.Claim;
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

/** A rule about the values that servers have at rest. */
abstract class RestingRule extends NamedInvariant {
  private final List<NodeId> servers;

  /** By server and counter, what the server said last; looked up only. */
  private final Map<NodeId, Map<String, Sighting>> values = new HashMap<>();

  /** All counters that anybody named, in the order of that. */
  private final Set<String> counters = new LinkedHashSet<>();

  /**
   * A server's value of a counter.
   *
   * @param evidence that it said so; nothing where it never had the counter
   */
  record Copy(NodeId server, long value, List<Sighting> evidence) {}

  RestingRule(String name, String reason, List<NodeId> servers) {
    super(
        "counter/" + name,
        reason,
        List.of(ChangeAsked.class, ChangeConfirmed.class, CountersEmpty.class, CounterIs.class));
    this.servers = servers;
  }

  @Override
  public final Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case CounterIs is -> Optional.of(new Claim(is.counter(), Long.toString(is.value())));
      case ChangeConfirmed told ->
          Optional.of(new Claim(told.counter(), Long.toString(told.value())));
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
      if (isBroken(
          counter, servers.stream().map(server -> copy(server, counter)).toList(), verdicts)) {
        return;
      }
    }
  }

  private Copy copy(NodeId server, String counter) {
    Sighting said = values.getOrDefault(server, Map.of()).get(counter);
    return said == null
        ? new Copy(server, 0, List.of())
        : new Copy(server, ((CounterIs) said.fact()).value(), List.of(said));
  }

  /** Judges one counter, and says whether it found a violation. */
  abstract boolean isBroken(String counter, List<Copy> copies, Verdicts verdicts);

  /** Two lists of evidence in one. */
  static List<Sighting> both(List<Sighting> one, List<Sighting> other) {
    return inOrder(Stream.concat(one.stream(), other.stream()).toArray(Sighting[]::new));
  }
}
