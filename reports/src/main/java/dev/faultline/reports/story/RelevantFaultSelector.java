package dev.faultline.reports.story;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultKind;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Wait;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.MessageFaultDescriber.AffectedMessage;
import dev.faultline.simulation.Simulation;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.BinarySearch;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the faults to mention in a run's explanation: those that affected its nodes during the
 * period that it covers. A run with random faults has dozens, and most are unrelated. In a shrunk
 * scenario, every fault is relevant.
 */
public final class RelevantFaultSelector {
  /** If a fault affected more messages than this, the fault is described instead of each one. */
  private static final int MAX_LISTED_MESSAGES = 3;

  /** In a run with more faults, those before the explained period are left out. */
  private static final int FEW_FAULTS = 5;

  private final ExplanationInput account;
  private final Recording recording;
  private final List<FaultSpan> faults;
  private final Set<NodeId> nodes;
  private final long from;
  private final long since;
  private final long to;

  /**
   * Selects the faults for one explanation.
   *
   * @param nodes the nodes in the explanation
   * @param from the start of the causal chain, in virtual nanoseconds
   * @param since when the violation's subject first appears; an earlier crash matters only if it
   *     lost writes
   * @param to the end of the explained period
   */
  public RelevantFaultSelector(
      ExplanationInput account, Collection<NodeId> nodes, long from, long since, long to) {
    this.account = account;
    this.recording = account.recording();
    this.nodes = new TreeSet<>(nodes);
    // Nothing shows what a program remembers of an earlier fault.
    this.from = account.faults().size() <= FEW_FAULTS && account.hasOpaqueTraffic() ? 0 : from;
    this.since = since;
    this.to = to;
    List<FaultSpan> meanwhile =
        account.faults().stream()
            .filter(fault -> fault.from() <= to)
            // A wiped disk is relevant however long ago it happened.
            .filter(fault ->
                account.minimal()
                    || fault.to() >= this.from
                    || fault.kind() == FaultKind.WIPE
                    || isRareAdminCommand(fault))
            .toList();
    this.faults =
        meanwhile.stream()
            .filter(fault ->
                account.minimal() || isRareAdminCommand(fault) || isRelevant(fault, meanwhile))
            .toList();
  }

  public List<FaultSpan> faults() {
    return faults;
  }

  /** An admin command ends at once, but what it has changed stays. */
  private boolean isRareAdminCommand(FaultSpan fault) {
    return fault.kind().isAdminCommand()
        && (affectsStoryNode(fault) || nodes.contains(Simulation.ADMINISTRATOR))
        && account.faults().size() <= FEW_FAULTS;
  }

  private boolean isRelevant(FaultSpan fault, List<FaultSpan> meanwhile) {
    return switch (fault.kind()) {
      case PARTITION -> hasLost(fault, Set.of("cut")) || hasStalled(fault);
      case NETWORK ->
          hasLost(fault, Set.of("lost", "corrupt"))
              || hasSlowed(fault)
              || hasStalled(fault)
              || hasDuplicatedDatagrams(fault);
      case DROP, CORRUPT, DUPLICATE, DELAY ->
          isFirstOfItsKind(fault, meanwhile) && !affected(fault).isEmpty();
      case RESET -> !affected(fault).isEmpty();
      case CLOG -> hasHeld(fault);
      // A lie can reach the nodes of the explanation through loyal ones.
      case TRAITOR -> true;
      case WIPE -> affectsStoryNode(fault);
      case CRASH, KILL, STOP ->
          affectsStoryNode(fault) && (fault.from() >= since || hasLostWrites(fault));
      case PAUSE,
          STALL,
          SLOW,
          DISK,
          CLOCK,
          UPGRADE,
          ADD,
          REMOVE,
          REPLACE,
          MEMBERS,
          TRANSFER,
          ROLLOUT,
          DRAIN,
          ERRORS,
          ROLLING_RESTART,
          ADD_PARTITIONS,
          PARTITION_NEMESIS,
          ABANDON ->
          affectsStoryNode(fault) && (fault.from() >= from || hasLastingEffect(fault));
    };
  }

  /**
   * Returns whether a fault is the first of its kind in the list. The recording does not say which
   * of several such faults affected a message, so the first is blamed.
   */
  private static boolean isFirstOfItsKind(FaultSpan fault, List<FaultSpan> meanwhile) {
    return meanwhile.stream()
        .filter(other -> other.kind() == fault.kind())
        .findFirst()
        .equals(Optional.of(fault));
  }

  private boolean affectsStoryNode(FaultSpan fault) {
    return fault.nodes().isEmpty() || includesStoryNode(fault.nodes());
  }

  private boolean includesStoryNode(List<NodeId> some) {
    return some.stream().anyMatch(nodes::contains);
  }

  /** Returns whether a fault acts after its start, as a clock jump does and bit rot does not. */
  private boolean hasLastingEffect(FaultSpan fault) {
    return account
        .effect(fault)
        .filter(effect -> effect.isLasting() || effect instanceof Effect.ClockJump)
        .isPresent();
  }

  private boolean hasSlowed(FaultSpan fault) {
    return account
        .effect(fault)
        .filter(effect ->
            effect instanceof Effect.Noise noise
                && noise.latency().isPresent()
                && (noise.from().isAny() || includesStoryNode(noise.from().listed()))
                && (noise.to().isAny() || includesStoryNode(noise.to().listed())))
        .isPresent();
  }

  private boolean hasDuplicatedDatagrams(FaultSpan fault) {
    return account.hasOpaqueTraffic()
        && !new MessageFaultDescriber(recording, nodes, begin(fault), end(fault))
            .duplicateDeliveries()
            .isEmpty();
  }

  private boolean hasLostWrites(FaultSpan fault) {
    return RestartTimeFinder.before(recording, fault).stream().anyMatch(stop -> stop.writes() > 0);
  }

  private boolean hasLost(FaultSpan fault, Set<String> reasons) {
    return BinarySearch.since(begin(fault), recording.lost(), Lost::time).stream()
        .takeWhile(message -> message.time() <= end(fault))
        .anyMatch(message -> reasons.contains(message.why()) && isBetween(message));
  }

  /** Returns whether the fault caused TCP retransmissions or broke the nodes' connection. */
  private boolean hasStalled(FaultSpan fault) {
    Predicate<Wait> meanwhile =
        wait ->
            wait.why().equals(TraceListener.RETRANSMITTED)
                && wait.from() >= fault.from()
                && wait.from() <= end(fault);
    return BinarySearch.since(begin(fault), recording.waits(), Wait::to).stream()
            .filter(meanwhile)
            .flatMap(wait -> recording.step(wait.event()).stream())
            .anyMatch(step ->
                nodes.contains(step.node()) && step.peer() != null && nodes.contains(step.peer()))
        || (affectsStoryNode(fault) && recording.unhandled().stream().anyMatch(meanwhile))
        || hasLost(fault, Set.of("disconnected"));
  }

  private boolean isBetween(Lost message) {
    return nodes.contains(message.from()) && nodes.contains(message.to());
  }

  private boolean hasHeld(FaultSpan fault) {
    return Stream.concat(
            BinarySearch.since(begin(fault), recording.waits(), Wait::to).stream(),
            recording.unhandled().stream())
        .anyMatch(wait ->
            wait.why().equals(TraceListener.CLOGGED)
                && wait.from() >= begin(fault)
                && wait.from() <= end(fault));
  }

  /** Returns the start of the fault, clamped to the explained time range. */
  private long begin(FaultSpan fault) {
    return Math.max(from, fault.from());
  }

  private long end(FaultSpan fault) {
    return Math.min(to, fault.to());
  }

  private List<AffectedMessage> affected(FaultSpan fault) {
    return new MessageFaultDescriber(recording, nodes, begin(fault), to).of(fault);
  }

  /** Returns the sentences that {@link #describe} may add for single messages. */
  Set<String> messageSentences() {
    return faults.stream()
        .flatMap(fault -> affected(fault).stream())
        .map(message -> message.text() + ".")
        .collect(Collectors.toSet());
  }

  public void describe(ExplanationSentenceSelector builder) {
    describe(builder, fault -> Priority.FAULT);
  }

  /** Adds sentences for the faults, ranked by {@code priorityOf} unless the scenario is shrunk. */
  public void describe(
      ExplanationSentenceSelector builder, Function<FaultSpan, Priority> priorityOf) {
    Set<AffectedMessage> included = new HashSet<>();
    for (FaultSpan fault : faults) {
      List<AffectedMessage> affected = affected(fault);
      if (affected.isEmpty() || affected.size() > MAX_LISTED_MESSAGES) {
        long event = FaultStartEventFinder.of(recording, fault);
        String text = new FaultDescriber(account, fault, to).text();
        Priority priority = account.minimal() ? Priority.CAUSE : priorityOf.apply(fault);
        builder.add(fault.from(), event, text, priority);
      } else {
        Priority priority = account.minimal() ? Priority.CAUSE : Priority.SUBJECT;
        affected.stream()
            .filter(included::add)
            .forEach(each -> builder.add(each.time(), each.event(), each.text(), priority));
      }
    }
  }
}
