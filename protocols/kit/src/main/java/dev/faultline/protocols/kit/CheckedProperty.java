package dev.faultline.protocols.kit;

import dev.faultline.check.CheckerBackedInvariant;
import dev.faultline.check.FactAssertion;
import dev.faultline.check.Invariant;
import dev.faultline.check.MultiInvariantChecker;
import dev.faultline.check.NamedInvariant;
import dev.faultline.check.PropertyStatus;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.trace.Fact;
import dev.faultline.values.IgnoredInStateHash;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * One property of a {@link PropertyChecker}. The methods that return it belong to its declaration;
 * the others record what the checker finds. Only the first violation in each fact is reported.
 */
@API(status = API.Status.STABLE)
public final class CheckedProperty {
  private record Finding(List<Sighting> evidence, ViolationMessage message) {}

  private final PropertyChecker checker;
  private final Invariant invariant;
  private boolean applies = true;
  private boolean checkedAtRest;
  private boolean mayBeIdle;
  private boolean rootCause;
  private boolean required;
  private BiFunction<Fact, NodeId, Optional<FactAssertion>> claims =
      (fact, node) -> Optional.empty();
  private Supplier<Optional<PropertyStatus>> status = Optional::empty;
  @IgnoredInStateHash private long evaluations;
  private LongSupplier count = () -> evaluations;
  private @Nullable Finding finding;

  CheckedProperty(PropertyChecker checker, String name, String reason) {
    this.checker = checker;
    this.invariant = new PropertyInvariant(name, reason, checker.dispatcher.observes());
  }

  /** Omits the property and ignores its violations, unless the settings promise it. */
  public CheckedProperty onlyIf(boolean promised) {
    applies = promised;
    return this;
  }

  /** Makes a run undecided that ends before quiescence; see {@link Invariant#judgesRest}. */
  public CheckedProperty checkedAtRest() {
    checkedAtRest = true;
    return this;
  }

  /** Allows a run that never evaluates the property; see {@link Invariant#mayBeIdle}. */
  public CheckedProperty mayBeIdle() {
    mayBeIdle = true;
    return this;
  }

  /** Declares that the property detects a root cause; see {@link Invariant#seesCause}. */
  public CheckedProperty rootCause() {
    rootCause = true;
    return this;
  }

  /** Enables the property whichever checks the scenario selects. */
  public CheckedProperty required() {
    required = true;
    return this;
  }

  /** Sets what each fact says in an explanation; see {@link Invariant#claim}. */
  public CheckedProperty claims(BiFunction<Fact, NodeId, Optional<FactAssertion>> ofFact) {
    claims = ofFact;
    return this;
  }

  /** Sets what limits the verdict, if anything. It is asked after a run without a violation. */
  public CheckedProperty status(Supplier<Optional<PropertyStatus>> afterRun) {
    status = afterRun;
    return this;
  }

  /**
   * Takes the number of evaluations from a counter of the checker instead of {@link #evaluated}.
   */
  @API(status = API.Status.INTERNAL)
  public CheckedProperty countedBy(LongSupplier counter) {
    count = counter;
    return this;
  }

  /** Returns the invariant of this property, for a list in another order than the checker's. */
  public Invariant invariant() {
    return invariant;
  }

  /** Counts an evaluation. A property without any is undecided, unless it may be idle. */
  public void evaluated() {
    evaluations++;
  }

  /** Returns the number of evaluations so far. */
  public long evaluations() {
    return count.getAsLong();
  }

  /**
   * Counts an evaluation, and reports a violation by the current fact if the condition is false.
   */
  public void require(boolean condition, Supplier<String> message) {
    evaluated();
    if (!condition) {
      violated(message.get());
    }
  }

  /** Reports a violation whose evidence is the current fact, if there is one. */
  public void violated(String message) {
    violated((Sighting) null, message);
  }

  /**
   * Reports a violation whose evidence is an earlier fact and the current one, where they exist.
   */
  public void violated(@Nullable Sighting earlier, String message) {
    violated(earlier, ViolationMessage.of("%s", message));
  }

  /** Like {@link #violated(String)}, for a message that has details or states a signature. */
  public void violated(ViolationMessage message) {
    violated((Sighting) null, message);
  }

  /** Like {@link #violated(ViolationMessage)}, with an earlier fact as evidence. */
  public void violated(@Nullable Sighting earlier, ViolationMessage message) {
    violated(
        Stream.concat(Stream.ofNullable(earlier), Stream.ofNullable(checker.currentFact()))
            .distinct()
            .toList(),
        message);
  }

  /** Reports a violation with exactly this evidence, which results show oldest first. */
  public void violated(List<Sighting> evidence, String message) {
    violated(evidence, ViolationMessage.of("%s", message));
  }

  /** Like {@link #violated(ViolationMessage)}, with exactly this evidence. */
  public void violated(List<Sighting> evidence, ViolationMessage message) {
    if (applies && finding == null) {
      finding =
          new Finding(
              evidence.stream().sorted(Comparator.comparingLong(Sighting::event)).toList(),
              message);
      checker.noteFinding();
    }
  }

  boolean applies() {
    return applies;
  }

  long ownEvaluations() {
    return evaluations;
  }

  void resetEvaluations(long earlier) {
    evaluations = earlier;
  }

  void clearFinding() {
    finding = null;
  }

  private final class PropertyInvariant extends NamedInvariant implements CheckerBackedInvariant {
    @IgnoredInStateHash private long received;

    PropertyInvariant(String name, String reason, List<Class<? extends Fact>> observed) {
      super(name, reason, observed);
    }

    /** Called only by wrappers and tests, which do not know that the checker is shared. */
    @Override
    public void on(Fact fact, NodeId node, Verdicts verdicts) {
      checker.checkOnce(++received, fact, node, verdicts);
      report(verdicts);
    }

    @Override
    public void atRest(Verdicts verdicts) {
      checker.checkAtRestOnce();
      report(verdicts);
    }

    @Override
    public void report(Verdicts verdicts) {
      if (finding != null) {
        verdicts.violated(finding.evidence(), finding.message());
      }
    }

    @Override
    public MultiInvariantChecker checker() {
      return checker.dispatcher;
    }

    @Override
    public boolean judgesRest() {
      return checkedAtRest;
    }

    @Override
    public boolean mayBeIdle() {
      return mayBeIdle;
    }

    @Override
    public boolean seesCause() {
      return rootCause;
    }

    @Override
    public boolean isRequired() {
      return required;
    }

    @Override
    public Optional<FactAssertion> claim(Fact fact, NodeId node) {
      return claims.apply(fact, node);
    }

    @Override
    public long evaluations() {
      return CheckedProperty.this.evaluations();
    }

    @Override
    public Optional<PropertyStatus> status() {
      return status.get();
    }
  }
}
