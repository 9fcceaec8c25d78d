package dev.faultline.protocols.consensus.common;

import dev.faultline.check.FactAssertion;
import dev.faultline.check.NamedInvariant;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A {@link NamedInvariant} that also takes the implementation of {@link #claim} as an argument. */
public abstract class ConsensusInvariant extends NamedInvariant {
  private final ClaimExtractor claims;

  /** Implements {@link ConsensusInvariant#claim}; returns null for a fact without a claim. */
  public interface ClaimExtractor {
    @Nullable FactAssertion extract(Fact fact, NodeId node);
  }

  protected ConsensusInvariant(
      String name, String reason, ClaimExtractor claims, List<Class<? extends Fact>> observed) {
    super(name, reason, observed);
    this.claims = claims;
  }

  @Override
  public final Optional<FactAssertion> claim(Fact fact, NodeId node) {
    return Optional.ofNullable(claims.extract(fact, node));
  }

  /**
   * An invariant that detects a bug's root cause before its consequences show. Unlike a {@link
   * dev.faultline.check.RootCauseInvariant}, it must observe facts.
   */
  public abstract static class RootCause extends ConsensusInvariant {
    protected RootCause(
        String name, String reason, ClaimExtractor claims, List<Class<? extends Fact>> observed) {
      super(name, reason, claims, observed);
    }

    @Override
    public final boolean seesCause() {
      return true;
    }
  }
}
