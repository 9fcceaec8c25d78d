package dev.faultline.check;

import dev.faultline.trace.Fact;
import dev.faultline.values.ClassTable;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows facts to the invariants that observe them, and collects what they find. */
public final class Judges implements Verdicts {
  private static final class Seat {
    private final Invariant invariant;
    private final boolean mayBeIdle;
    private final boolean judgesRest;
    private boolean sawRest;
    private long evaluations;
    private int violations;

    Seat(Invariant invariant) {
      // Unwrapped, which saves a call for each fact.
      this.invariant = invariant instanceof SameRule same ? same.rule() : invariant;
      this.mayBeIdle = invariant.mayBeIdle();
      this.judgesRest = invariant.judgesRest();
    }

    /** Had it nothing to judge, which is no matter? */
    private boolean isIdle() {
      return evaluations == 0 && mayBeIdle;
    }
  }

  /** After so many violations of one invariant the rest is not kept. */
  private static final int KEPT_PER_INVARIANT = 10;

  private final List<Seat> seats = new ArrayList<>();
  private final List<Violation> violations = new ArrayList<>();

  /** Who observes which class of fact. */
  private final ClassTable<Seat[]> routes = new ClassTable<>(this::findObservers);

  private @Nullable Seat speaking;
  private @Nullable Fact fact;
  private @Nullable NodeId node;

  /** Of the present fact; shared, because several invariants keep it for the whole run. */
  private @Nullable Sighting sighting;

  private long time;
  private long event;
  private boolean resting;
  private String remark = "";

  public Judges(List<Invariant> invariants) {
    invariants.forEach(invariant -> seats.add(new Seat(invariant)));
  }

  /** The classes of message and fact that any invariant {@linkplain Invariant#watches watches}. */
  public List<Class<?>> watched() {
    return seats.stream().flatMap(seat -> seat.invariant.watches().stream()).toList();
  }

  /** Judges a fact. */
  public void on(Fact reported, NodeId reporter, long now, long number) {
    Seat[] route = routes.get(reported.getClass());
    if (route.length == 0) {
      return;
    }
    fact = reported;
    sighting = null;
    node = reporter;
    time = now;
    event = number;
    for (Seat seat : route) {
      speaking = seat;
      seat.evaluations++;
      try {
        seat.invariant.on(reported, reporter, this);
      } catch (Throwable thrown) { // whatever it is, the invariant threw it
        add(thrown(seat.invariant, reported.toString(), thrown));
      }
    }
  }

  private Violation thrown(Invariant invariant, String judged, Throwable thrown) {
    String what = invariant.name() + " threw " + thrown + " while judging " + judged;
    return Violation.thrown(what, thrown, time, event);
  }

  /** Does any invariant want to be asked when the system has come to rest? */
  public boolean wantRest() {
    return seats.stream().anyMatch(seat -> seat.judgesRest);
  }

  /** The system has come to rest: asks those that want it, in order. */
  public void atRest(long now, long number) {
    atRest(now, number, "");
  }

  /**
   * The same for a system that may not have got there.
   *
   * @param circumstances follow the message of each violation that is found now
   */
  public void atRest(long now, long number, String circumstances) {
    remark = circumstances;
    fact = null;
    node = null;
    time = now;
    event = number;
    resting = true;
    for (Seat seat : seats) {
      if (seat.judgesRest) {
        speaking = seat;
        seat.sawRest = true;
        try {
          seat.invariant.atRest(this);
        } catch (Throwable thrown) { // whatever it is, the invariant threw it
          add(thrown(seat.invariant, "the system at rest", thrown).foundInRecovery());
        }
      }
    }
  }

  /** Invariants tell the sessions of a client apart; traces, where evidence is shown, do not. */
  private static Sighting onItsMachine(Sighting seen) {
    return new Sighting(seen.fact(), seen.node().machine(), seen.time(), seen.event());
  }

  private Seat[] findObservers(Class<?> type) {
    return seats.stream()
        .filter(seat ->
            seat.invariant.observes().stream().anyMatch(wanted -> wanted.isAssignableFrom(type)))
        .toArray(Seat[]::new);
  }

  @Override
  public Sighting sighting() {
    if (fact == null || node == null) {
      throw new IllegalStateException("no fact is being judged");
    }
    if (sighting == null) {
      sighting = new Sighting(fact, node, time, event);
    }
    return sighting;
  }

  @Override
  @SuppressWarnings("AnnotateFormatMethod") // the core has no dependency on Error Prone
  public void violated(List<Sighting> evidence, String format, Object... args) {
    Seat seat = speaking;
    if (seat == null) {
      throw new IllegalStateException("no fact is being judged");
    }
    if (seat.violations++ < KEPT_PER_INVARIANT) {
      violations.add(
          new Violation(
              seat.invariant.name(),
              String.format(Locale.ROOT, format, args) + remark,
              time,
              event,
              evidence.stream().map(Judges::onItsMachine).toList(),
              Optional.empty(),
              resting));
    }
  }

  /** Something else than an invariant found a violation. */
  public void add(Violation violation) {
    violations.add(violation);
  }

  /** Was any rule broken so far? */
  public boolean hasViolations() {
    return !violations.isEmpty();
  }

  /** How many violations are kept. */
  public int violationCount() {
    return violations.size();
  }

  /** The broken rules, in order of discovery. */
  public List<Violation> violations() {
    return List.copyOf(violations);
  }

  /**
   * What became of each invariant; one that never saw a fact is undecided, and so is one that wants
   * to see the system at rest and did not.
   */
  public List<CheckResult> results() {
    return seats.stream().filter(seat -> !seat.isIdle()).map(Judges::result).toList();
  }

  private static CheckResult result(Seat seat) {
    if (seat.violations > 0) {
      String times = seat.violations == 1 ? "broken" : "broken " + seat.violations + " times";
      return new CheckResult(
          seat.invariant.name(), Verdict.VIOLATION, seat.evaluations, Optional.of(times));
    }
    if (seat.judgesRest && !seat.sawRest) {
      return undecided(seat, "the run has no recovery, or ended before it came to rest");
    }
    return seat.evaluations > 0
        ? new CheckResult(seat.invariant.name(), Verdict.PASS, seat.evaluations, Optional.empty())
        : undecided(seat, "never evaluated");
  }

  private static CheckResult undecided(Seat seat, String why) {
    return new CheckResult(seat.invariant.name(), Verdict.UNDECIDED, 0, Optional.of(why));
  }
}
