package dev.faultline.reports.story;

import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultSpan;
import dev.faultline.recording.Recording;
import dev.faultline.recording.Recording.Wait;
import dev.faultline.reports.story.Interference.Mishap;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry.Lost;
import dev.faultline.values.NodeId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Which faults a story needs: those that hit somebody in it while it went on. A run with random
 * faults has dozens, and most of them struck elsewhere. A minimal scenario needs all of its own.
 */
final class Impact {
  /** More messages than these are told as what the fault does to all. */
  private static final int TOLD_MISHAPS = 3;

  private final Account account;
  private final Recording recording;
  private final List<FaultSpan> faults;
  private final Set<NodeId> nodes;
  private final long from;
  private final long since;
  private final long to;

  /**
   * @param nodes who takes part in the story
   * @param from when what led to it begins, virtual nanoseconds
   * @param since when its subject comes up: a crash before matters only if something was lost
   * @param to when it ends
   */
  Impact(Account account, Collection<NodeId> nodes, long from, long since, long to) {
    this.account = account;
    this.recording = account.recording();
    this.nodes = new TreeSet<>(nodes);
    this.from = from;
    this.since = since;
    this.to = to;
    List<FaultSpan> meanwhile =
        account.faults().stream()
            .filter(fault -> fault.from() <= to)
            .filter(fault -> account.minimal() || fault.to() >= from || isLoss(fault))
            .toList();
    this.faults =
        meanwhile.stream()
            .filter(fault -> account.minimal() || mattered(fault, meanwhile))
            .toList();
  }

  /** The faults, in order of time. */
  List<FaultSpan> faults() {
    return faults;
  }

  private boolean mattered(FaultSpan fault, List<FaultSpan> meanwhile) {
    return switch (fault.kind()) {
      case "partition" -> hasLost(fault, Set.of("cut")) || hasStalled(fault);
      case "network" ->
          hasLost(fault, Set.of("lost", "corrupt")) || hasSlowed(fault) || hasStalled(fault);
      case "drop", "corrupt", "duplicate", "delay" ->
          isFirstOfItsKind(fault, meanwhile) && !mishaps(fault).isEmpty();
      case "clog" -> hasHeld(fault);
      case "wipe" -> hitsSomebody(fault);
      case "crash", "kill", "stop" ->
          hitsSomebody(fault) && (fault.from() >= since || hasLostWrites(fault));
      default -> hitsSomebody(fault) && (fault.from() >= from || isStillFelt(fault));
    };
  }

  /** Of several faults of one kind nobody can tell which it was, so the first is told for all. */
  private static boolean isFirstOfItsKind(FaultSpan fault, List<FaultSpan> meanwhile) {
    return meanwhile.stream()
        .filter(other -> other.kind().equals(fault.kind()))
        .findFirst()
        .equals(Optional.of(fault));
  }

  /** What a server forgot for good matters however long ago it was. */
  private static boolean isLoss(FaultSpan fault) {
    return fault.kind().equals("wipe");
  }

  private boolean hitsSomebody(FaultSpan fault) {
    return fault.nodes().isEmpty() || hasPart(fault.nodes());
  }

  private boolean hasPart(List<NodeId> some) {
    return some.stream().anyMatch(nodes::contains);
  }

  /** A clock that runs slow, or was put back, goes on to be wrong; a record rots in a moment. */
  private boolean isStillFelt(FaultSpan fault) {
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
                && (noise.from().isEmpty() || hasPart(noise.from()))
                && (noise.to().isEmpty() || hasPart(noise.to())))
        .isPresent();
  }

  private boolean hasLostWrites(FaultSpan fault) {
    return Restarts.before(recording, fault).stream().anyMatch(stop -> stop.writes() > 0);
  }

  private boolean hasLost(FaultSpan fault, Set<String> reasons) {
    return Moments.since(begin(fault), recording.lost(), Lost::time).stream()
        .takeWhile(message -> message.time() <= end(fault))
        .anyMatch(message -> reasons.contains(message.why()) && isBetween(message));
  }

  /** Over TCP a message is sent again instead of lost, until its connection breaks. */
  private boolean hasStalled(FaultSpan fault) {
    Predicate<Wait> meanwhile =
        wait ->
            wait.why().equals(Tape.RETRANSMITTED)
                && wait.from() >= fault.from()
                && wait.from() <= end(fault);
    return Moments.since(begin(fault), recording.waits(), Wait::to).stream()
            .filter(meanwhile)
            .flatMap(wait -> recording.step(wait.event()).stream())
            .anyMatch(step ->
                nodes.contains(step.node()) && step.peer() != null && nodes.contains(step.peer()))
        || (hitsSomebody(fault) && recording.unhandled().stream().anyMatch(meanwhile))
        || hasLost(fault, Set.of("disconnected"));
  }

  private boolean isBetween(Lost message) {
    return nodes.contains(message.from()) && nodes.contains(message.to());
  }

  private boolean hasHeld(FaultSpan fault) {
    return Stream.concat(
            Moments.since(begin(fault), recording.waits(), Wait::to).stream(),
            recording.unhandled().stream())
        .anyMatch(wait ->
            wait.why().equals(Tape.CLOGGED)
                && wait.from() >= begin(fault)
                && wait.from() <= end(fault));
  }

  /** When it begins to count. */
  private long begin(FaultSpan fault) {
    return Math.max(from, fault.from());
  }

  private long end(FaultSpan fault) {
    return Math.min(to, fault.to());
  }

  private List<Mishap> mishaps(FaultSpan fault) {
    return new Interference(recording, nodes, begin(fault), to).of(fault);
  }

  /** Tells of the faults, of which none matters more than the others. */
  void tell(Telling telling) {
    tell(telling, fault -> Weight.FAULT);
  }

  /**
   * Tells of the faults.
   *
   * @param weigher how much each matters; of a minimal scenario all are needed
   */
  void tell(Telling telling, Function<FaultSpan, Weight> weigher) {
    Set<Mishap> told = new HashSet<>();
    for (FaultSpan fault : faults) {
      List<Mishap> mishaps = mishaps(fault);
      if (mishaps.isEmpty() || mishaps.size() > TOLD_MISHAPS) {
        long event = FaultEvents.of(recording, fault);
        String text = new FaultSentence(account, fault, to).text();
        Weight weight = account.minimal() ? Weight.CAUSE : weigher.apply(fault);
        telling.add(fault.from(), event, List.of(), text, weight);
      } else {
        Weight weight = account.minimal() ? Weight.CAUSE : Weight.SUBJECT;
        mishaps.stream()
            .filter(told::add)
            .forEach(
                each -> telling.add(each.time(), each.event(), List.of(), each.text(), weight));
      }
    }
  }
}
