package dev.faultline.protocols.raft.invariants;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.raft.RaftFact;
import dev.faultline.protocols.raft.RaftFact.Acknowledged;
import dev.faultline.protocols.raft.RaftFact.Appended;
import dev.faultline.protocols.raft.RaftFact.Applied;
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
    return "raft/executed-once";
  }

  @Override
  public Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return Optional.ofNullable(
        switch (fact) {
          case Appended(long index, long term, long previous, Write write) ->
              effect(write.session(), write.sequence(), "entry " + index);
          case Applied(long index, long term, Write write) ->
              effect(write.session(), write.sequence(), "entry " + index);
          case Acknowledged told ->
              effect(told.session(), told.sequence(), "entry " + told.index());
          default -> null;
        });
  }

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Applied.class, Acknowledged.class);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    switch ((RaftFact) fact) {
      case Applied applied -> executed(applied.index(), applied.command(), verdicts);
      case Acknowledged told ->
          acknowledged(told.session(), told.sequence(), told.index(), node, verdicts);
      default -> {}
    }
  }
}
