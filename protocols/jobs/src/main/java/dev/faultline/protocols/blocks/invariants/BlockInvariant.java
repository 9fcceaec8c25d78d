package dev.faultline.protocols.blocks.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;

/** An invariant whose violations are explained by the facts about one block or one node. */
abstract class BlockInvariant extends NamedInvariant {
  BlockInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
    super("block-store/" + name, reason, observed);
  }

  @Override
  public boolean mayBeIdle() {
    return true;
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return BlockClaims.of(fact, node);
  }

  /** Returns the current fact as the only evidence. */
  static List<Sighting> current(Verdicts verdicts) {
    return List.of(verdicts.sighting());
  }
}
