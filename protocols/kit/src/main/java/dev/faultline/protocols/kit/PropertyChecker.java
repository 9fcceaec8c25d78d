package dev.faultline.protocols.kit;

import dev.faultline.check.Invariant;
import dev.faultline.check.MultiInvariantChecker;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.trace.Fact;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Checks several properties that need the same state, in one pass over each fact. A subclass
 * declares each {@link #property}, and reports to it from {@link #check} and {@link #checkAtRest}.
 * Each property is an {@link Invariant} of its own in scenarios and results. One instance checks
 * one run.
 */
@API(status = API.Status.STABLE)
public abstract class PropertyChecker {
  final Dispatcher dispatcher = new Dispatcher();
  private final List<Class<? extends Fact>> observed;
  private final List<CheckedProperty> properties = new ArrayList<>();

  /** The source of the current fact; null while the quiescent state is checked. */
  @IgnoredInStateHash private @Nullable Verdicts verdicts;

  @IgnoredInStateHash private long facts;
  private boolean hasFindings;

  /** The number of facts at the latest check of the quiescent state; -1 before the first. */
  private long factsAtRest = -1;

  /** Creates a checker whose {@link #check} receives the facts of these classes. */
  protected PropertyChecker(List<Class<? extends Fact>> observed) {
    this.observed = List.copyOf(observed);
  }

  /**
   * Declares a property.
   *
   * @param name as in {@link Invariant#name}
   * @param reason as in {@link Invariant#reason}
   */
  protected final CheckedProperty property(String name, String reason) {
    CheckedProperty property = new CheckedProperty(this, name, reason);
    properties.add(property);
    return property;
  }

  /** Returns the invariants of the properties that apply, in the order of their declaration. */
  public final List<Invariant> invariants() {
    return properties.stream()
        .filter(CheckedProperty::applies)
        .map(CheckedProperty::invariant)
        .toList();
  }

  /** Checks a fact; called after the handler that reported it has returned. */
  protected abstract void check(Fact fact, NodeId node);

  /**
   * Checks the quiescent state, like {@link Invariant#atRest}. Unless {@link #isQuiescent} is
   * overridden it is also called for that test, so it must not change the checker's own state.
   * Violations and evaluations count only in the final call.
   */
  protected void checkAtRest() {}

  /**
   * Returns whether nothing is left to wait for after the faults; by default, whether {@link
   * #checkAtRest} finds no violation. The run then ends, so a generous time limit costs nothing.
   */
  protected boolean isQuiescent() {
    long[] counts = properties.stream().mapToLong(CheckedProperty::ownEvaluations).toArray();
    begin(null);
    checkAtRest();
    for (int i = 0; i < counts.length; i++) {
      properties.get(i).resetEvaluations(counts[i]);
    }
    return !hasFindings;
  }

  /** Called before the recovery phase starts any operation, if the run has that phase. */
  protected void onRecoveryStart() {}

  /**
   * Returns the members of the observed fact families that no trace of this system contains. They
   * are no fault triggers, and no gaps in a campaign's coverage.
   */
  @API(status = API.Status.INTERNAL)
  protected List<Class<? extends Fact>> untraced() {
    return List.of();
  }

  /**
   * Returns the current fact with its node, time and event; keep it to cite it as evidence.
   *
   * @throws IllegalStateException in {@link #checkAtRest}, where there is no current fact
   */
  public final Sighting sighting() {
    if (verdicts == null) {
      throw new IllegalStateException(
          "sighting() must be called only while a fact is checked, not in checkAtRest()");
    }
    return verdicts.sighting();
  }

  /** Returns whether the run has had its final check of the quiescent state. */
  protected final boolean wasCheckedAtRest() {
    return factsAtRest >= 0;
  }

  final @Nullable Sighting currentFact() {
    return verdicts == null ? null : verdicts.sighting();
  }

  final void noteFinding() {
    hasFindings = true;
  }

  /** Checks the fact with this number, unless the invariant of another property has done so. */
  final void checkOnce(long number, Fact fact, NodeId node, Verdicts source) {
    if (number > facts) {
      facts = number;
      begin(source);
      check(fact, node);
    }
  }

  /** Checks the quiescent state, unless another property has done so since the last fact. */
  final void checkAtRestOnce() {
    if (factsAtRest != facts) {
      factsAtRest = facts;
      begin(null);
      checkAtRest();
    }
  }

  private void begin(@Nullable Verdicts source) {
    verdicts = source;
    if (hasFindings) {
      hasFindings = false;
      properties.forEach(CheckedProperty::clearFinding);
    }
  }

  /** A separate class, because a stable type cannot implement an internal interface. */
  final class Dispatcher implements MultiInvariantChecker {
    @IgnoredInStateHash private long received;

    @Override
    public List<Class<? extends Fact>> observes() {
      return observed;
    }

    @Override
    public boolean check(Fact fact, NodeId node, Verdicts source) {
      checkOnce(++received, fact, node, source);
      return hasFindings;
    }

    @Override
    public boolean isQuiescent() {
      return PropertyChecker.this.isQuiescent();
    }

    @Override
    public void onRecoveryStart() {
      PropertyChecker.this.onRecoveryStart();
    }

    @Override
    public List<Class<? extends Fact>> untraced() {
      return PropertyChecker.this.untraced();
    }
  }
}
