package dev.faultline.protocols.multipaxos.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.multipaxos.Ballot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Acknowledged;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Proposed;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.TakesEffectOnce;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** Checks that a command takes effect only once, however often its client sent it. */
public final class ExecutedOnce extends TakesEffectOnce {
  @Override
  public String name() {
    return "multi-paxos/executed-once";
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Proposed(long slot, Ballot ballot, Write write) ->
              effect(write.session(), write.sequence(), "slot " + slot);
          case Executed(long slot, Write write) ->
              effect(write.session(), write.sequence(), "slot " + slot);
          case Acknowledged told -> effect(told.session(), told.sequence(), "slot " + told.slot());
          default -> null;
        });
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Executed.class, Acknowledged.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((MultiPaxosFact) fact) {
      case Executed executed -> executed(executed.slot(), executed.value(), verdicts);
      case Acknowledged told ->
          acknowledged(told.session(), told.sequence(), told.slot(), node, verdicts);
      default -> {}
    }
  }
}
