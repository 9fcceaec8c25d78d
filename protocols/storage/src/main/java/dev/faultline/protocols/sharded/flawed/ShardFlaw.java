package dev.faultline.protocols.sharded.flawed;

import dev.faultline.protocols.sharded.Change.Phase;
import dev.faultline.protocols.sharded.ReplicaState;
import dev.faultline.protocols.sharded.ShardOwnershipRules;
import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.KnownFlaw;
import java.util.List;
import java.util.function.Consumer;

/** The injectable bugs of the protocol {@code sharded-store}. Each shows when a shard moves. */
public enum ShardFlaw implements KnownFlaw<ShardOwnershipRules> {
  H03(
      "After a resize, requests go to a shard's new owner before its data has arrived.",
      "known from resizing with hash modulo N; no one publication") {
    @Override
    public ShardOwnershipRules rules() {
      return new ShardOwnershipRules() {
        @Override
        public List<Phase> movePhases() {
          return List.of(Phase.ACTIVATE, Phase.COPY, Phase.FENCE, Phase.DELETE);
        }
      };
    }
  },
  H04(
      "The destination of a move acknowledges on receipt, so the source may delete a shard before its copy is durable.",
      "known from practice; no one publication") {
    @Override
    public ShardOwnershipRules rules() {
      return new ShardOwnershipRules() {
        @Override
        public void commitAndAcknowledge(Consumer<Runnable> commit, Runnable acknowledge) {
          acknowledge.run();
          commit.accept(() -> {});
        }
      };
    }
  },
  N36(
      "The source of a move serves until it deletes the shard, so for a while both owners serve.",
      "known from practice; no one publication") {
    @Override
    public ShardOwnershipRules rules() {
      return new ShardOwnershipRules() {
        @Override
        public boolean serves(ReplicaState state) {
          return state != ReplicaState.INCOMING;
        }
      };
    }
  };

  private final String about;
  private final String source;

  ShardFlaw(String about, String source) {
    this.about = about;
    this.source = source;
  }

  @Override
  public Flaw flaw() {
    return new Flaw(name(), about, source);
  }
}
