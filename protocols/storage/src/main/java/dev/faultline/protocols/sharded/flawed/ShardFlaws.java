package dev.faultline.protocols.sharded.flawed;

import dev.faultline.protocols.kit.ProtocolSpec;
import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ReplicaState;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.simulation.Flaw;
import java.util.List;
import java.util.function.Consumer;

/** The injectable bugs of the protocol {@code sharded-store}. Each shows when a shard moves. */
public final class ShardFlaws {
  private ShardFlaws() {}

  /** Declares the flaws in a protocol's spec, and returns that spec. */
  public static ProtocolSpec addTo(ProtocolSpec spec) {
    spec.flaw(
        new Flaw(
            "H03",
            "After a resize, requests go to a shard's new owner before its data has arrived.",
            "known from resizing with hash modulo N; no one publication"),
        ShardFlaws::activatesBeforeCopy);
    spec.flaw(
        new Flaw(
            "H04",
            "The destination of a move acknowledges on receipt, so the source may delete a shard before its copy is durable.",
            "known from practice; no one publication"),
        ShardFlaws::acknowledgesOnReceipt);
    spec.flaw(
        new Flaw(
            "N36",
            "The source of a move serves until it deletes the shard, so for a while both owners serve.",
            "known from practice; no one publication"),
        ShardFlaws::servesWhileFenced);
    return spec;
  }

  /** Returns the rules with the flaw H03. */
  public static ShardOwnershipRules activatesBeforeCopy() {
    return new ShardOwnershipRules() {
      @Override
      public List<Phase> movePhases() {
        return List.of(Phase.ACTIVATE, Phase.COPY, Phase.FENCE, Phase.DELETE);
      }
    };
  }

  /** Returns the rules with the flaw H04. */
  public static ShardOwnershipRules acknowledgesOnReceipt() {
    return new ShardOwnershipRules() {
      @Override
      public void commitAndAcknowledge(Consumer<Runnable> commit, Runnable acknowledge) {
        acknowledge.run();
        commit.accept(() -> {});
      }
    };
  }

  /** Returns the rules with the flaw N36. */
  public static ShardOwnershipRules servesWhileFenced() {
    return new ShardOwnershipRules() {
      @Override
      public boolean serves(ReplicaState state) {
        return state != ReplicaState.INCOMING;
      }
    };
  }
}
