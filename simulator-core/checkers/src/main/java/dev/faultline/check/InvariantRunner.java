package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.trace.FaultStarted;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The invariant checker: dispatches facts to invariants and collects their violations. */
public final class InvariantRunner implements Verdicts {
  private static final class InvariantState {
    private final Invariant invariant;
    private final boolean mayBeIdle;
    private final boolean judgesRest;
    private boolean sawQuiescence;
    private long evaluations;
    private int violations;

    InvariantState(Invariant invariant) {
      this.invariant = InvariantWithIdleOverride.unwrap(invariant);
      this.mayBeIdle = invariant.mayBeIdle();
      this.judgesRest = invariant.judgesRest();
    }

    private boolean observes(Class<?> type) {
      for (Class<?> wanted : invariant.observes()) {
        if (FaultStarted.isObserved(wanted, type)) {
          return true;
        }
      }
      return false;
    }

    private boolean isIdle() {
      return mayBeIdle && violations == 0 && evaluations() == 0;
    }

    private long evaluations() {
      return invariant instanceof CheckerBackedInvariant member
          ? member.evaluations()
          : evaluations;
    }
  }

  /**
   * Passes each fact to a shared checker once, and to its invariants only if it shows a violation.
   */
  private final class SharedDispatcher extends NamedInvariant {
    private final MultiInvariantChecker checker;
    private final List<InvariantState> members = new ArrayList<>();

    SharedDispatcher(CheckerBackedInvariant first) {
      super(first.name(), "", first.checker().observes());
      this.checker = first.checker();
    }

    @Override
    public void on(Fact reported, NodeId reporter, Verdicts verdicts) {
      if (checker.check(reported, reporter, verdicts)) {
        for (InvariantState member : members) {
          current = member;
          ((CheckerBackedInvariant) member.invariant).report(verdicts);
        }
      }
    }
  }

  /** Why an invariant is undecided that has had no fact to check. */
  public static final String NEVER_EVALUATED = "never evaluated";

  /** The maximum number of violations kept for one invariant. */
  private static final int KEPT_PER_INVARIANT = 10;

  private final List<InvariantState> states = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();
  private final Map<MultiInvariantChecker, SharedDispatcher> shared = new LinkedHashMap<>();

  /** What facts are passed to: the invariants, with one dispatcher for all that share a checker. */
  private final List<InvariantState> receivers = new ArrayList<>();

  /** The invariants that observe each fact class. */
  private final PerClassCache<FactObserver> routes = new PerClassCache<>(this::findObservers);

  private @Nullable InvariantState current;
  private @Nullable Fact fact;
  private @Nullable NodeId node;

  /** The current fact as evidence; shared by all invariants, which keep it for the whole run. */
  private @Nullable Sighting sighting;

  private long time;
  private long event;
  private boolean quiescent;
  private String suffix = "";

  public InvariantRunner(List<Invariant> invariants) {
    for (Invariant invariant : invariants) {
      InvariantState state = new InvariantState(invariant);
      states.add(state);
      if (state.invariant instanceof CheckerBackedInvariant member) {
        dispatcherOf(member).members.add(state);
      } else {
        receivers.add(state);
      }
    }
  }

  /**
   * Runs the system's shared checkers even if none of their invariants is selected, so that the
   * selection does not decide when the run ends. Call it before the first fact.
   */
  public void detectQuiescenceWith(Supplier<List<Invariant>> all) {
    if (shared.isEmpty()) {
      for (Invariant invariant : all.get()) {
        if (InvariantWithIdleOverride.unwrap(invariant) instanceof CheckerBackedInvariant member) {
          dispatcherOf(member);
        }
      }
    }
  }

  private SharedDispatcher dispatcherOf(CheckerBackedInvariant member) {
    return shared.computeIfAbsent(
        member.checker(),
        checker -> {
          SharedDispatcher dispatcher = new SharedDispatcher(member);
          receivers.add(new InvariantState(dispatcher));
          return dispatcher;
        });
  }

  /** The classes of message and fact that any invariant {@linkplain Invariant#watches watches}. */
  public List<Class<?>> watched() {
    return states.stream().flatMap(state -> state.invariant.watches().stream()).toList();
  }

  /** Passes a fact to the invariants that observe it. */
  public void on(Fact reported, NodeId reporter, long now, long number) {
    observerOf(reported.getClass()).on(reported, reporter, now, number);
  }

  /** Returns what passes the facts of one class to the invariants that observe it. */
  public FactObserver observerOf(Class<?> type) {
    return routes.get(type);
  }

  private void check(
      InvariantState[] route, Fact reported, NodeId reporter, long now, long number) {
    if (route.length == 0) {
      return;
    }
    fact = reported;
    sighting = null;
    node = reporter;
    time = now;
    event = number;
    for (InvariantState state : route) {
      current = state;
      state.evaluations++;
      try {
        if (state.invariant instanceof NamedInvariant named) {
          named.on(reported, reporter, this); // cheaper than the same call through the interface
        } else {
          state.invariant.on(reported, reporter, this);
        }
      } catch (Throwable thrown) { // whatever it is, the invariant threw it
        add(thrown(state.invariant, reported.toString(), thrown));
      }
    }
  }

  private Violation thrown(Invariant invariant, String subject, Throwable thrown) {
    String what = invariant.name() + " threw " + thrown + " while checking " + subject;
    return Violation.thrown(what, thrown, time, event);
  }

  /** Tells every {@link MultiInvariantChecker} that the recovery phase starts. */
  public void onRecoveryStart() {
    shared.keySet().forEach(MultiInvariantChecker::onRecoveryStart);
  }

  /** Returns whether any invariant checks the quiescent state. */
  public boolean wantRest() {
    return !shared.isEmpty() || states.stream().anyMatch(state -> state.judgesRest);
  }

  /** Returns whether all invariants of the quiescent state can tell that it has been reached. */
  public boolean canDetectQuiescence() {
    return states.stream()
        .allMatch(state -> !state.judgesRest || state.invariant instanceof CheckerBackedInvariant);
  }

  /** Returns whether every {@link MultiInvariantChecker} finds the system quiescent. */
  public boolean isQuiescent() {
    return shared.keySet().stream().allMatch(MultiInvariantChecker::isQuiescent);
  }

  /** Returns the total {@link ReplicationLagAwareInvariant} that the invariants see. */
  public long replicationLag() {
    return states.stream()
        .mapToLong(state ->
            state.invariant instanceof ReplicationLagAwareInvariant replicas ? replicas.lag() : 0)
        .sum();
  }

  /** Runs the invariants that check the quiescent state, in order. */
  public void atRest(long now, long number) {
    atRest(now, number, "");
  }

  /** Checks the final state, quiescent or not, and appends the text to each violation's message. */
  public void atRest(long now, long number, String conditions) {
    suffix = conditions;
    fact = null;
    node = null;
    time = now;
    event = number;
    quiescent = true;
    for (InvariantState state : states) {
      if (state.judgesRest || state.invariant instanceof CheckerBackedInvariant) {
        current = state;
        state.sawQuiescence = true;
        try {
          state.invariant.atRest(this);
        } catch (Throwable thrown) { // whatever it is, the invariant threw it
          add(thrown(state.invariant, "the quiescent state", thrown).foundInRecovery());
        }
      }
    }
  }

  /** Replaces a client session by its machine as the reporter, since traces show no sessions. */
  private static Sighting onItsMachine(Sighting seen) {
    return new Sighting(seen.fact(), seen.node().machine(), seen.time(), seen.event());
  }

  private FactObserver findObservers(Class<?> type) {
    List<InvariantState> observers = new ArrayList<>();
    for (InvariantState state : receivers) {
      if (state.observes(type)) {
        observers.add(state);
      }
    }
    InvariantState[] route = observers.toArray(new InvariantState[0]);
    return (reported, reporter, now, number) -> check(route, reported, reporter, now, number);
  }

  @Override
  public Sighting sighting() {
    if (fact == null || node == null) {
      throw new IllegalStateException(
          "sighting() must be called only while a fact is checked, not in atRest()");
    }
    if (sighting == null) {
      sighting = new Sighting(fact, node, time, event);
    }
    return sighting;
  }

  @Override
  @SuppressWarnings("AnnotateFormatMethod") // the core has no dependency on Error Prone
  public void violated(List<Sighting> evidence, String format, Object... args) {
    if (countViolation()) {
      keep(evidence, ViolationMessage.of(format, args));
    }
  }

  @Override
  public void violated(List<Sighting> evidence, ViolationMessage message) {
    if (countViolation()) {
      keep(evidence, message);
    }
  }

  /** Counts a violation of the current invariant, and returns whether it is one of those kept. */
  private boolean countViolation() {
    if (current == null) {
      throw new IllegalStateException(
          "this method may be called only while an invariant is being checked");
    }
    return current.violations++ < KEPT_PER_INVARIANT;
  }

  private void keep(List<Sighting> evidence, ViolationMessage message) {
    String check = Objects.requireNonNull(current).invariant.name();
    List<Sighting> cited = evidence.stream().map(InvariantRunner::onItsMachine).toList();
    violations.add(
        new Violation(check, "", time, event, cited, Optional.empty(), quiescent)
            .withMessage(message.withSuffix(suffix)));
  }

  /** Adds a violation that was not found by an invariant. */
  public void add(Violation violation) {
    violations.add(violation);
  }

  public boolean hasViolations() {
    return !violations.isEmpty();
  }

  public int violationCount() {
    return violations.size();
  }

  /** Returns the violations in order of discovery. */
  public List<Violation> violations() {
    return List.copyOf(violations);
  }

  /** Returns each invariant's result; undecided if it saw no fact, or no quiescence it needs. */
  public List<CheckResult> results() {
    return states.stream().flatMap(state -> resultUnlessIdle(state).stream()).toList();
  }

  private static Optional<CheckResult> resultUnlessIdle(InvariantState state) {
    try {
      return state.isIdle() ? Optional.empty() : Optional.of(result(state));
    } catch (Throwable thrown) { // from the status or the counter of a shared invariant
      return Optional.of(undecided(state, "its checker threw " + thrown));
    }
  }

  private static CheckResult result(InvariantState state) {
    long evaluations = state.evaluations();
    if (state.violations > 0) {
      String times = state.violations == 1 ? "broken" : "broken " + state.violations + " times";
      return new CheckResult(
          state.invariant.name(), Verdict.VIOLATION, evaluations, Optional.of(times));
    }
    if (state.judgesRest && !state.sawQuiescence) {
      return undecided(state, "the run has no recovery phase, or ended before quiescence");
    }
    PropertyStatus status =
        state.invariant instanceof CheckerBackedInvariant member
            ? member.status().orElse(null)
            : null;
    if (status == null) {
      return passed(state, Optional.empty());
    }
    return switch (status.kind) {
      case WAIVED -> passed(state, Optional.of(status.waiver));
      case NOT_ENFORCED ->
          state.mayBeIdle
              ? passed(state, Optional.of(status.waiver))
              : undecided(state, status.reason);
      case UNDECIDED ->
          new CheckResult(
              state.invariant.name(), Verdict.UNDECIDED, evaluations, Optional.of(status.reason));
    };
  }

  private static CheckResult passed(InvariantState state, Optional<String> waiver) {
    long evaluations = state.evaluations();
    return evaluations > 0
        ? new CheckResult(
            state.invariant.name(),
            Verdict.PASS,
            evaluations,
            waiver.map("waived because "::concat))
        : undecided(state, NEVER_EVALUATED);
  }

  private static CheckResult undecided(InvariantState state, String why) {
    return new CheckResult(state.invariant.name(), Verdict.UNDECIDED, 0, Optional.of(why));
  }
}
