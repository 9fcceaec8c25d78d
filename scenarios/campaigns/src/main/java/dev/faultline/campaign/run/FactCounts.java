package dev.faultline.campaign.run;

import dev.faultline.check.FactObserver;
import dev.faultline.check.Sometimes;
import dev.faultline.trace.CodeProfile;
import dev.faultline.trace.CoverageGoalFact;
import dev.faultline.trace.Fact;
import dev.faultline.trace.ScenarioDefinedFact;
import dev.faultline.values.NodeId;
import dev.faultline.values.PerClassCache;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The fact counts of a run by kind, and which coverage goals the run reaches. */
public final class FactCounts implements FactObserver {
  private final List<FactCounter> kinds = new ArrayList<>();
  private final PerClassCache<FactCounter> byClass = new PerClassCache<>(this::newKind);
  private final List<GoalTracker> goals;
  private final SortedMap<String, Long> namedFacts = new TreeMap<>();
  private final CodeProfile code = CodeProfile.empty();

  /** The coverage goals that facts have declared, by name. */
  private final SortedMap<String, Sign> declared = new TreeMap<>();

  private static final class FactCounter {
    private final String name;

    /** The coverage goals that observe this kind of fact and are not reached yet. */
    private final List<GoalTracker> goals;

    private long count;
    private boolean isNamed;
    private boolean declaresGoal;

    FactCounter(String name, List<GoalTracker> goals) {
      this.name = name;
      this.goals = goals;
    }
  }

  private static final class GoalTracker {
    private final Sometimes sometimes;
    private boolean happened;

    GoalTracker(Sometimes sometimes) {
      this.sometimes = sometimes;
    }

    boolean wants(Class<?> kind) {
      return !happened
          && sometimes.observes().stream().anyMatch(wanted -> wanted.isAssignableFrom(kind));
    }

    boolean isDoneWith(Fact fact, NodeId node) {
      happened = happened || sometimes.happens(fact, node);
      return happened;
    }
  }

  /**
   * A coverage goal, and whether this run reached it.
   *
   * @param required whether a campaign that never reaches it is undecided
   */
  public record Sign(String name, boolean required, boolean happened) {}

  /**
   * Creates the fact counter for one run.
   *
   * @param sometimes new instances of the coverage goals to track
   */
  public FactCounts(List<Sometimes> sometimes) {
    goals = sometimes.stream().map(GoalTracker::new).toList();
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    FactCounter kind = byClass.get(fact.getClass());
    kind.count++;
    if (kind.isNamed) {
      namedFacts.merge(((ScenarioDefinedFact) fact).name(), 1L, Long::sum);
    }
    if (kind.declaresGoal) {
      CoverageGoalFact goal = (CoverageGoalFact) fact;
      declared.merge(
          goal.goal(),
          new Sign(goal.goal(), goal.isRequired(), goal.isReached()),
          (before, now) -> before.happened() ? before : now);
    }
    for (int i = kind.goals.size() - 1; i >= 0; i--) {
      if (kind.goals.get(i).isDoneWith(fact, node)) {
        kind.goals.remove(i);
      }
    }
  }

  private FactCounter newKind(Class<?> type) {
    List<GoalTracker> wanting = goals.stream().filter(each -> each.wants(type)).toList();
    FactCounter kind = new FactCounter(type.getSimpleName(), new ArrayList<>(wanting));
    kind.isNamed = ScenarioDefinedFact.class.isAssignableFrom(type);
    kind.declaresGoal = CoverageGoalFact.class.isAssignableFrom(type);
    if (!kind.isNamed && !kind.declaresGoal) {
      kinds.add(kind);
    }
    return kind;
  }

  /** How often each kind of fact was reported, by the simple name of its class. */
  public SortedMap<String, Long> facts() {
    SortedMap<String, Long> sorted = new TreeMap<>(namedFacts);
    kinds.forEach(kind -> sorted.merge(kind.name, kind.count, Long::sum));
    return Collections.unmodifiableSortedMap(sorted);
  }

  /** Returns the code that the run has reached; empty unless its nodes are programs. */
  public CodeProfile code() {
    return code;
  }

  /**
   * Returns the coverage goals in the order in which the protocol lists them, then those that only
   * facts have declared.
   */
  public List<Sign> signs() {
    List<Sign> signs = new ArrayList<>();
    SortedMap<String, Sign> others = new TreeMap<>(declared);
    for (GoalTracker goal : goals) {
      signs.add(new Sign(goal.sometimes.name(), goal.sometimes.required(), goal.happened));
      others.remove(goal.sometimes.name());
    }
    signs.addAll(others.values());
    return List.copyOf(signs);
  }
}
