package dev.faultline.protocols.cache.invariants;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Outcome;
import dev.faultline.protocols.cache.BackingStoreAdapter;
import dev.faultline.protocols.cache.CacheFact.CallFinished;
import dev.faultline.protocols.cache.CacheFact.DatabaseCalled;
import dev.faultline.protocols.cache.CacheFact.DatabaseReturned;
import dev.faultline.protocols.cache.CacheFact.EntryStored;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Every value that is cached or returned for a key is one that the database held for that key. */
final class CachedValueValidityInvariant extends NamedInvariant {
  private final BackingStoreAdapter store;
  private final Map<RequestId, Object> open = new HashMap<>();
  private final Set<Row> held = new HashSet<>();

  private record Row(String key, Object result) {}

  CachedValueValidityInvariant(BackingStoreAdapter store) {
    super(
        CacheInvariants.GROUP,
        "values-from-database",
        "A cache may return an old value, but never that of another key or of a write that did not happen.",
        List.of(
            DatabaseCalled.class, DatabaseReturned.class, EntryStored.class, CallFinished.class));
    this.store = store;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof DatabaseCalled call) {
      open.put(call.id(), call.operation());
    } else if (fact instanceof DatabaseReturned call) {
      learn(Objects.requireNonNull(open.remove(call.id())), call.outcome());
    } else if (fact instanceof EntryStored stored) {
      check(new Row(stored.key(), stored.value().result()), node, "cached", verdicts);
    } else if (fact instanceof CallFinished call
        && call.outcome() instanceof Outcome.Ok<Object>(Object result)) {
      store
          .keyRead(call.operation())
          .ifPresent(key -> check(new Row(key, result), node, "read", verdicts));
    }
  }

  private void learn(Object operation, Outcome<Object> outcome) {
    if (outcome instanceof Outcome.Ok<Object>(Object result)) {
      store.keyRead(operation).ifPresent(key -> held.add(new Row(key, result)));
      store
          .keyWritten(operation)
          .filter(key -> store.tookEffect(result))
          .flatMap(key -> store.resultAfter(operation).map(value -> new Row(key, value)))
          .ifPresent(held::add);
    }
  }

  private void check(Row row, NodeId node, String verb, Verdicts verdicts) {
    if (!held.contains(row) && !row.result().equals(store.initialResult(row.key()))) {
      verdicts.violated(
          evidence(null, verdicts),
          ViolationMessage.withSignature(
              "%s has %s for %s, which the database neither returned nor acknowledged",
              "%1$s %4$s the value %2$s for %3$s, which the database neither returned nor acknowledged",
              node,
              row.result(),
              row.key(),
              verb));
    }
  }
}
