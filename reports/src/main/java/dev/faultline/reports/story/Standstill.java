package dev.faultline.reports.story;

import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.metrics.Availability;
import dev.faultline.metrics.Availability.Outage;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.Habits.Habit;
import dev.faultline.reports.story.Sentence.Weight;
import dev.faultline.reports.story.Story.Bar;
import dev.faultline.reports.story.Story.Gap;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.simulation.RunResult;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Leadership;
import dev.faultline.values.Durations;
import dev.faultline.values.NodeId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The story of a system that got nothing done, or too slowly: the last success, what struck, and
 * what the servers did again and again instead.
 */
final class Standstill {
  static final String LIVENESS = "liveness";
  static final String LATENCY = "latency.";
  static final String AVAILABILITY = "availability";

  private static final String STILL =
      "A system that breaks no rule but does nothing is of no use to its clients.";

  static final String SLOW =
      "Clients wait for the answer. One that comes too late may be as bad as none.";

  private static final int TOLD_FACTS = 3;

  /** So many links back from the first time that something happened. */
  private static final int LINKS = 4;

  private final Account account;
  private final Recording recording;
  private final Violation violation;
  private final Optional<Operation> slowest;
  private final Gap gap;

  Standstill(Account account, Violation violation) {
    this.account = account;
    this.recording = account.recording();
    this.violation = violation;
    this.slowest = violation.check().startsWith(LATENCY) ? slowest() : Optional.empty();
    this.gap = slowest.map(Standstill::gap).orElseGet(this::withoutSuccess);
  }

  /** Is a violation that no facts and no operations show about time in which nothing got done? */
  static boolean isShownBy(Account account, Violation violation) {
    return violation.check().equals(LIVENESS)
        || violation.check().startsWith(LATENCY)
        || (violation.check().equals(AVAILABILITY) && longestOutage(account).isPresent());
  }

  private static Optional<Outage> longestOutage(Account account) {
    RunResult result = account.result();
    Availability availability = result.availability();
    // Without a fault there is no outage, even if nothing ever succeeds.
    if (availability.outages().isEmpty()
        && availability.due() > 0
        && availability.succeeded() == 0) {
      return Optional.of(new Outage(result.readings().period().from(), result.measured()));
    }
    return availability.outages().stream()
        .max(Comparator.comparingLong(outage -> outage.to() - outage.from()));
  }

  /** Of those that count: what was due in the warm-up or after the faults is not measured. */
  private Optional<Operation> slowest() {
    return account.result().history().stream()
        .filter(operation -> operation.intended() >= account.result().readings().period().from())
        .filter(operation -> operation.intended() < account.result().duration())
        .filter(Operation::succeeded)
        .max(Comparator.comparingLong(operation -> operation.completed() - operation.intended()));
  }

  private static Gap gap(Operation slow) {
    String text = slow.client() + " waits for " + length(slow.intended(), slow.completed());
    return new Gap(slow.intended(), slow.completed(), text);
  }

  /**
   * The time without success that the violation is about: the longest while clients were at work,
   * or the last.
   */
  private Gap withoutSuccess() {
    long end = violation.time();
    Optional<Outage> longest =
        violation.check().equals(AVAILABILITY) ? longestOutage(account) : Optional.empty();
    long from = longest.map(Outage::from).orElseGet(() -> stillSince(end));
    long to = longest.map(Outage::to).orElse(end);
    return new Gap(from, to, "no success for " + length(from, to));
  }

  /** A summary knows the outage in which the fault phase ended. */
  private long stillSince(long end) {
    RunResult result = account.result();
    return result.hasHistory()
        ? lastSuccess(end).map(Operation::completed).orElse(0L)
        : result.availability().outages().stream()
            .filter(outage -> outage.to() >= result.measured())
            .map(Outage::from)
            .findFirst()
            .orElse(result.measured());
  }

  private static String length(long from, long to) {
    long nanos = to - from;
    return Durations.format(nanos - nanos % 1_000_000);
  }

  private Optional<Operation> lastSuccess(long before) {
    return account.result().history().stream()
        .filter(Operation::succeeded)
        .filter(operation -> operation.completed() <= before)
        .max(Comparator.comparingLong(Operation::completed));
  }

  Story story() {
    Telling telling = new Telling();
    SortedSet<Long> events = new TreeSet<>();
    if (slowest.isEmpty()) {
      lastSuccess(gap.from()).ifPresent(operation -> tellLast(operation, telling, events));
    }
    Habits habits = new Habits(recording, gap);
    habits.facts().stream().limit(TOLD_FACTS).forEach(habit -> tell(habit, telling, events));
    habits.messages(account.clients()).stream()
        .limit(1)
        .forEach(habit -> tell(habit, telling, events));
    recording.facts().stream()
        .filter(fact -> fact.fact() instanceof Leadership)
        .filter(fact -> isInGap(fact.time()))
        .limit(TOLD_FACTS)
        .forEach(fact -> telling.fact(fact, Weight.LEADER));
    tellLosses(telling);
    telling.add(gap.to(), 0, List.of(), ending(), Weight.CULPRIT);
    long from = gap.from() - (gap.to() - gap.from()) / 4;
    Set<NodeId> all = account.servers();
    all.addAll(account.clients());
    Impact impact = new Impact(account, all, from, 0, gap.to());
    impact.tell(telling);
    events.removeIf(event -> recording.step(event).isEmpty());
    return new Story(
        Story.Opening.OUTAGE,
        Headline.of(violation.message()),
        slowest.isPresent() ? SLOW : STILL,
        "",
        telling.steps(),
        Picture.of(events, new Cast(account, events).lanes(impact.faults()), impact.faults())
            .with(
                slowest.map(operation -> new Bar(operation, true)).stream().toList(),
                List.of(gap)));
  }

  /** Where most messages get lost, little else needs an explanation. */
  private void tellLosses(Telling telling) {
    long lost = recording.lost().stream().filter(message -> isInGap(message.time())).count();
    long handled =
        recording.steps().stream()
            .filter(step -> step.kind() == EventKind.MESSAGE && isInGap(step.time()))
            .count();
    if (lost > handled) {
      String words = "Of " + (lost + handled) + " messages " + lost + " reach nobody";
      telling.add(gap.from(), 0, List.of(), words, Weight.SUBJECT);
    }
  }

  private boolean isInGap(long time) {
    return time >= gap.from() && time <= gap.to();
  }

  private void tell(Habit habit, Telling telling, SortedSet<Long> events) {
    events.add(habit.first());
    events.add(habit.last());
    SortedSet<Long> chain = Causes.of(recording, habit.first());
    events.addAll(chain.reversed().stream().limit(LINKS).toList());
    telling.add(
        habit.since(), habit.first(), List.of(habit.node()), habit.sentence(), Weight.SUBJECT);
  }

  private void tellLast(Operation operation, Telling telling, SortedSet<Long> events) {
    long ends = recording.ending(operation.id());
    events.addAll(Causes.of(recording, ends).tailSet(recording.beginning(operation.id())));
    telling.add(
        operation.completed(),
        ends,
        List.of(operation.client()),
        account.words(operation) + ": the last success",
        Weight.LEADER);
  }

  private String ending() {
    String length = length(gap.from(), gap.to());
    return slowest
        .map(slow -> slow.client() + " " + account.words(slow) + ", after " + length)
        .orElse("By now no client has got anything done for " + length);
  }
}
