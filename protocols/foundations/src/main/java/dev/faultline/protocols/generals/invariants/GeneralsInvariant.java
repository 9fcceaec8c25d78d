package dev.faultline.protocols.generals.invariants;

import dev.faultline.check.Claim;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.SharedChecker;
import dev.faultline.check.SharedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Joined;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.protocols.generals.GeneralsFact.Received;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reports what an {@link AgreementChecker} found about one property. */
final class GeneralsInvariant extends NamedInvariant implements SharedInvariant {
  private final Property property;
  private final AgreementChecker checker;
  private long evaluations;
  private @Nullable Consumer<Verdicts> finding;

  GeneralsInvariant(Property property, AgreementChecker checker) {
    super(property.checkName, property.reason, checker.observes());
    this.property = property;
    this.checker = checker;
  }

  /** Counts an evaluation, and returns whether it failed. */
  boolean failsUnless(boolean holds) {
    evaluations++;
    return !holds;
  }

  void found(List<Sighting> evidence, String message) {
    finding = verdicts -> verdicts.violated(evidence, "%s", message);
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (finding != null) {
      finding.accept(verdicts);
      finding = null;
    }
  }

  @Override
  public boolean judgesRest() {
    return property == Property.TERMINATION;
  }

  @Override
  public void atRest(Verdicts verdicts) {
    if (judgesRest()) {
      checker
          .firstUndecided()
          .ifPresent(joined ->
              verdicts.violated(
                  List.of(joined),
                  "%s %s and never decided",
                  joined.node(),
                  joined.fact().inWords()));
    }
  }

  /**
   * The commander may be a traitor throughout a run, and silent traitors may leave clients without
   * results.
   */
  @Override
  public boolean mayBeIdle() {
    return property == Property.VALIDITY || property == Property.CLIENT_RESULT;
  }

  @Override
  public Optional<String> waiver() {
    return isWaivable() ? checker.waiver() : Optional.empty();
  }

  @Override
  public Optional<String> whyNotEnforced() {
    return isWaivable() ? checker.whyNotEnforced() : Optional.empty();
  }

  private boolean isWaivable() {
    return property == Property.AGREEMENT || property == Property.VALIDITY;
  }

  @Override
  public Optional<Claim> claim(Fact fact, NodeId node) {
    return switch (fact) {
      case Proposed proposed -> claim(proposed.id(), proposed.order().toString());
      case Received received -> claim(received.id(), received.order().toString());
      case Decided decided -> claim(decided.id(), decided.order().toString());
      case Learned learned -> claim(learned.id(), learned.order().toString());
      case Joined joined when judgesRest() -> claim(joined.id(), "undecided");
      default -> Optional.empty();
    };
  }

  private static Optional<Claim> claim(AgreementId id, String value) {
    return Optional.of(new Claim("agreement " + id, value));
  }

  @Override
  public SharedChecker checker() {
    return checker;
  }

  @Override
  public long evaluations() {
    return evaluations;
  }
}
