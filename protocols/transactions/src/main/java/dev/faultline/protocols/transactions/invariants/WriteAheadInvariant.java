package dev.faultline.protocols.transactions.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The write-ahead rule: a transaction or order is durably recorded before any node acts on it. The
 * invariant detects the early action itself, even if no crash follows.
 *
 * @param <R> the fact that a record is durable
 * @param <A> the fact that a node acted
 */
public final class WriteAheadInvariant<R extends Fact, A extends Fact> extends NamedInvariant {
  private final Function<Fact, Optional<FactAssertion>> claims;
  private final Class<R> record;
  private final Function<R, Txid> id;
  private final Class<A> action;
  private final Check<A> check;

  /** The ids that have been durably recorded; never iterated. */
  private final Set<Txid> recorded = new HashSet<>();

  /** Reports a violation if an action is for an id that has not been recorded. */
  public interface Check<A> {
    void on(A action, NodeId node, Set<Txid> recorded, Verdicts verdicts);
  }

  public WriteAheadInvariant(
      String name,
      String reason,
      Function<Fact, Optional<FactAssertion>> claims,
      Class<R> record,
      Function<R, Txid> id,
      Class<A> action,
      Check<A> check) {
    super(name, reason, List.of(record, action));
    this.claims = claims;
    this.record = record;
    this.id = id;
    this.action = action;
    this.check = check;
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return claims.apply(fact);
  }

  @Override
  public boolean seesCause() {
    return true;
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (record.isInstance(fact)) {
      recorded.add(id.apply(record.cast(fact)));
    } else {
      check.on(action.cast(fact), node, recorded, verdicts);
    }
  }
}
