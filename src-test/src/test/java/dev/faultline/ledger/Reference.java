package dev.faultline.ledger;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingLong;

import dev.faultline.fault.FaultSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The definitions of {@code docs/figures.md}, computed from the whole history in the plainest way.
 * It shares no code with the product, which counts as operations end and in bounded memory.
 */
final class Reference {
  static final long MILLI = 1_000_000;
  static final long SECOND = 1_000 * MILLI;
  static final long NEVER = Long.MAX_VALUE;
  private static final Set<String> AGAINST = Set.of("failed", "timedOut", "neverStarted");
  private static final Set<String> UNANSWERED =
      Set.of("timedOut", "neverStarted", "openAtEnd", "clientDied");

  /** It may also cover the operations that are open at its beginning. */
  record Span(long from, long to, boolean withOpen) {
    Span(long from, long to) {
      this(from, to, false);
    }

    boolean has(long time) {
      return from <= time && time < to;
    }
  }

  record Op(Line line, String type, long due, long end, boolean served, boolean lost) {}

  /** What a fault did; {@code recover} is the word of the files. */
  record Impact(
      long until, long served, long lost, List<Span> outages, String recover, long recoverNanos) {}

  private record Dip(long from, long to, List<Span> outages, long lost, long interrupted) {}

  final List<Op> ops;
  private final List<Line> lines;
  private final List<FaultSpan> faults;
  private final long duration;
  private final long warmUp;
  private final long timeout;
  private final long firstFault;
  private final long usualAge;

  /** All faults, including those that never acted. */
  private final List<FaultSpan> begun;

  private final int loops;
  private final boolean stalled;

  /** A closed loop has so many {@code loops}, an open one 0. */
  Reference(
      List<Line> lines,
      List<FaultSpan> begun,
      long duration,
      long warmUp,
      long timeout,
      int loops,
      boolean saturated) {
    this.lines = lines;
    this.loops = loops;
    this.begun = begun;
    this.faults = begun.stream().filter(fault -> fault.skipped().isEmpty()).toList();
    this.duration = duration;
    this.warmUp = warmUp;
    this.timeout = timeout;
    this.firstFault = startAfter(faults, -1);
    double mean =
        lines.stream()
            .filter(line -> isSuccess(line) && line.end() < duration / 10)
            .mapToLong(line -> line.end() - line.start())
            .average()
            .orElse(0);
    this.usualAge = Math.max(Math.min((long) (3 * mean), duration / 10), leastAge(duration));
    List<Line> open =
        lines.stream().filter(line -> line.start() < duration && line.end() >= duration).toList();
    long limit =
        Math.min(
            overdueAge(duration), saturated && loops == 0 ? Math.max(SECOND, usualAge) : NEVER);
    long overdue = open.stream().filter(line -> duration - line.due() >= limit).count();
    this.stalled = overdue > 0 && 4 * overdue >= open.size();
    this.ops = lines.stream().filter(line -> line.due() < duration).map(this::op).toList();
  }

  // Classes

  private Op op(Line line) {
    String type = type(line);
    boolean lost =
        AGAINST.contains(type)
            || (type.equals("openAtEnd") && line.age() >= grace(line))
            || (type.equals("clientDied") && wasOverdue(line));
    return new Op(line, type, line.due(), line.end(), type.equals("succeeded"), lost);
  }

  private long grace(Line line) {
    return Math.max(
        usualAge, line.wasDropped() ? duration / 100 : Math.min(100 * MILLI, duration / 100));
  }

  private boolean wasOverdue(Line line) {
    long waited = line.end() - Math.max(line.due(), startAfter(begun, -1));
    return waited >= SECOND && waited >= overdueAge(line.end());
  }

  private long overdueAge(long time) {
    long[] early =
        lines.stream()
            .filter(line -> isSuccess(line) && line.end() < duration / 4)
            .filter(line -> line.end() < startAfter(begun, -1))
            .mapToLong(line -> line.end() - line.start())
            .toArray();
    return Math.max(
        SECOND, Math.max(early.length == 0 ? 0 : 2 * percentile(early, 99), leastAge(time)));
  }

  private long leastAge(long time) {
    long fastest = fastest(Math.min(time, startAfter(begun, -1)));
    return fastest + Math.min(fastest, duration / 10);
  }

  /** The age of an operation that was cut off; -1 for others. */
  long age(Line line) {
    if (line.wasDropped()) {
      return lines.stream()
          .filter(other -> other.client().equals(line.client()) && other.start() <= line.end())
          .filter(other ->
              other.end() > line.end()
                  || (other.end() == line.end() && other.age() >= 0)
                  || (other.end() == duration && line.end() == duration))
          .mapToLong(other -> line.end() - other.due())
          .max()
          .orElseThrow();
    }
    if (!type(line).equals("openAtEnd")) {
      return -1;
    }
    return (line.outcome().equals("ok") ? duration : line.end()) - line.due();
  }

  /** The shortest time from start to success before a moment; 0 without a success. */
  private long fastest(long before) {
    return lines.stream()
        .filter(line -> isSuccess(line) && line.end() < before)
        .mapToLong(line -> line.end() - line.start())
        .min()
        .orElse(0);
  }

  private static boolean isSuccess(Line line) {
    return line.outcome().equals("ok") && answer(line).equals("succeeded");
  }

  private static String answer(Line line) {
    return switch (line.business().isEmpty() ? line.answer() : line.business()) {
      case "refused" -> "refused";
      case "compensated" -> "timedOut";
      case "setAside", "deposed" -> "failed";
      default -> "succeeded";
    };
  }

  private String type(Line line) {
    if (line.outcome().equals("ok")) {
      boolean late = stalled && line.end() >= duration && duration - line.due() >= grace(line);
      return late ? "openAtEnd" : answer(line);
    }
    if (line.outcome().equals("unknown")) {
      if (isDown(line.client(), line.end())) {
        return "clientDied";
      }
      return line.age() >= 0 ? "openAtEnd" : "timedOut";
    }
    if (line.start() < line.end()) {
      return "failed";
    }
    if (line.wasDropped()) {
      return line.age() >= Math.min(Math.max(SECOND, usualAge), timeout)
          ? "neverStarted"
          : "openAtEnd";
    }
    if (line.end() - line.due() > timeout) {
      return "neverStarted";
    }
    return isDown(line.client(), line.end()) ? "clientDied" : "failed";
  }

  private boolean isDown(String client, long time) {
    return hitting(client, "crash")
        .anyMatch(crash -> crash.from() <= time && time < restart(client, crash.to()));
  }

  /** A machine that is paused when its crash ends starts when the pause ends. */
  private long restart(String client, long time) {
    return hitting(client, "pause")
        .filter(pause -> pause.from() <= time && time < pause.to())
        .mapToLong(pause -> restart(client, pause.to()))
        .max()
        .orElse(time);
  }

  private Stream<FaultSpan> hitting(String client, String kind) {
    return faults.stream()
        .filter(fault -> fault.kind().equals(kind))
        .filter(fault -> fault.nodes().stream().anyMatch(node -> node.name().equals(client)));
  }

  // Availability and latency

  List<Op> dueIn(Span span) {
    Span before =
        new Span(span.withOpen() && span.from() < span.to() ? warmUp : NEVER, span.from());
    return ops.stream()
        .filter(op -> span.has(op.due()) || (before.has(op.due()) && op.end() >= span.from()))
        .toList();
  }

  Span measured() {
    return new Span(warmUp, duration);
  }

  static long count(List<Op> ops, Predicate<Op> which) {
    return ops.stream().filter(which).count();
  }

  static long counted(List<Op> ops) {
    return count(ops, op -> op.served() || op.lost());
  }

  static double share(List<Op> ops) {
    return counted(ops) == 0 ? 1 : (double) count(ops, Op::served) / (double) counted(ops);
  }

  static long[] latencies(List<Op> ops) {
    return ops.stream().filter(Op::served).mapToLong(op -> op.end() - op.due()).toArray();
  }

  /** Returns the value of the nearest rank. */
  static long percentile(long[] sample, int percent) {
    return LongStream.of(sample).sorted().toArray()[Math.ceilDiv(sample.length * percent, 100) - 1];
  }

  // Outages

  long outageThreshold() {
    List<Line> early =
        lines.stream()
            .filter(
                line -> isSuccess(line) && line.end() < Math.min(duration, startAfter(begun, -1)))
            .toList();
    long firstSuccess = early.stream().mapToLong(Line::end).min().orElse(NEVER);
    List<Line> all =
        early.stream()
            .filter(line -> line.start() >= firstSuccess && line.end() > firstSuccess)
            .toList();
    List<Line> warm = all.stream().filter(line -> line.due() >= warmUp).toList();
    long[] sample =
        (warm.size() >= 100 ? warm : all)
            .stream().mapToLong(line -> line.end() - line.start()).toArray();
    return sample.length == 0
        ? Math.max(SECOND, 2 * fastest(Math.min(duration, startAfter(begun, -1))))
        : Math.max(100 * MILLI, 2 * percentile(sample, 99));
  }

  /** Includes those of the warm-up. */
  List<Span> outages(long threshold) {
    TreeSet<Long> successes = new TreeSet<>(List.of(-1L, NEVER));
    ops.stream().filter(Op::served).forEach(op -> successes.add(op.end()));
    List<Span> outages = new ArrayList<>();
    for (long last : successes.headSet(NEVER)) {
      long next = successes.tailSet(last, false).first();
      if (next - threshold < Math.max(last, firstFault)) {
        continue;
      }
      long newest =
          ops.stream()
              .filter(op -> op.served() && op.end() <= last)
              .mapToLong(Op::due)
              .max()
              .orElse(0);
      List<Op> waiting =
          ops.stream()
              .filter(op -> op.served() || op.lost())
              .filter(op -> op.due() >= newest && op.due() < next && op.end() > last)
              .toList();
      long first = waiting.stream().mapToLong(Op::due).min().orElse(NEVER);
      long from = Math.max(Math.max(last, first), firstFault);
      Optional<Op> ending = ops.stream().filter(op -> op.served() && op.end() == next).findFirst();
      long lastEnd =
          waiting.stream()
              .filter(op -> !ending.equals(Optional.of(op)))
              .mapToLong(Op::end)
              .max()
              .orElse(0);
      boolean nobodyTried =
          ending.map(op -> op.due() - lastEnd > SECOND && next - op.due() < threshold).orElse(true);
      long to = Math.min(nobodyTried ? lastEnd : next, duration);
      long change =
          begun.stream()
              .flatMapToLong(fault -> LongStream.of(fault.from(), fault.to()))
              .filter(at -> at <= to && at < duration)
              .max()
              .orElse(0);
      boolean tail =
          loops == 0
              && count(waiting, op -> op.lost() || op.end() - op.due() >= 100 * MILLI) <= 2
              && to - from < Math.max(SECOND, threshold)
              && (from - change >= 5 * SECOND || last - change >= SECOND);
      if (to - threshold >= from && !tail) {
        outages.add(new Span(from, to));
      }
    }
    return outages;
  }

  static List<Span> within(List<Span> outages, long from, long to) {
    return outages.stream()
        .map(outage -> new Span(Math.max(from, outage.from()), Math.min(to, outage.to())))
        .filter(part -> part.from() < part.to())
        .toList();
  }

  // Dips

  private static LongStream edges(List<FaultSpan> faults) {
    return faults.stream().flatMapToLong(fault -> LongStream.of(fault.from(), fault.spent()));
  }

  private List<Span> buckets() {
    LongStream seconds = LongStream.iterate(0, time -> time < duration, time -> time + SECOND);
    TreeSet<Long> cuts = new TreeSet<>(List.of(duration));
    seconds.forEach(cuts::add);
    begun.forEach(fault -> cuts.addAll(List.of(fault.from(), fault.to())));
    return cuts.headSet(duration).stream()
        .map(from -> new Span(from, cuts.tailSet(from, false).first()))
        .toList();
  }

  private List<Op> inBucket(Span bucket, long threshold) {
    return dueIn(bucket).stream()
        .filter(op -> op.served() || op.lost())
        .filter(op -> op.line().age() < 0 || op.line().age() >= threshold)
        .toList();
  }

  private List<Span> usedBuckets(long threshold) {
    return buckets().stream().filter(bucket -> !inBucket(bucket, threshold).isEmpty()).toList();
  }

  private boolean isInterrupted(Op op) {
    return startAfter(begun, op.due()) <= op.end();
  }

  private List<List<Op>> calmBuckets(long from, long threshold) {
    return buckets().stream()
        .filter(calm -> calm.from() >= from && calm.to() <= firstFault)
        .map(calm -> uninterrupted(inBucket(calm, threshold)))
        .filter(calm -> !calm.isEmpty())
        .toList();
  }

  private static double lostShare(List<Op> ops) {
    return (double) count(ops, Op::lost) / Math.max(1, ops.size());
  }

  private static boolean exceedsNoise(List<Op> ops, double b) {
    double n = ops.size();
    return (double) count(ops, Op::lost) > n * b + 1 + 4 * Math.sqrt(n * b * (1 - b));
  }

  private List<Op> backgroundSample(long threshold) {
    List<List<Op>> warm = calmBuckets(Math.max(warmUp, firstFault / 2), threshold);
    List<Op> recent = withoutSpikes(warm.isEmpty() ? calmBuckets(firstFault / 2, threshold) : warm);
    List<Op> whole = withoutSpikes(calmBuckets(warmUp, threshold));
    boolean isRare = lostShare(whole) > 0 && lostShare(whole) <= 0.005;
    return lostShare(recent) == 0 && isRare ? whole : recent;
  }

  private static List<Op> withoutSpikes(List<List<Op>> calm) {
    List<Op> usual = new ArrayList<>();
    for (List<Op> bucket : calm) {
      List<Op> others =
          calm.stream().filter(other -> !other.equals(bucket)).flatMap(List::stream).toList();
      if (others.isEmpty() || !exceedsNoise(bucket, Math.max(0.005, lostShare(others)))) {
        usual.addAll(bucket);
      }
    }
    return usual;
  }

  private boolean isDegraded(Span bucket, long threshold) {
    double b = lostShare(backgroundSample(threshold));
    List<Op> due = inBucket(bucket, threshold);
    return bucket.from() >= firstFault
        && (double) count(due, Op::lost) > due.size() * b + due.size() * 0.005
        && (b == 0 || exceedsNoise(due, b));
  }

  private List<Dip> dips(long threshold) {
    List<Span> outages = outages(threshold);
    List<Dip> parts = new ArrayList<>();
    for (Span outage : outages) {
      boolean ends = ops.stream().anyMatch(op -> op.served() && op.end() == outage.to());
      parts.add(new Dip(outage.from(), ends ? outage.to() : NEVER, List.of(outage), 0, 0));
    }
    List<Span> used = usedBuckets(threshold);
    for (int i = 0; i < used.size(); i++) {
      if (isDegraded(used.get(i), threshold)) {
        long[] lost = lostAt(used.get(i), threshold);
        long to = lost[lost.length - 1] + 1;
        if (outages.stream().noneMatch(outage -> outage.has(lost[lost.length - 1]))) {
          to =
              nextLoss(used.subList(i, used.size()), threshold)
                  .orElse(Math.max(to, waitedUntil(used.get(i), threshold)));
        }
        long interrupted =
            count(inBucket(used.get(i), threshold), op -> op.lost() && isInterrupted(op));
        parts.add(new Dip(lost[0], to, List.of(), lost.length, interrupted));
      }
    }
    parts.sort(comparingLong(Dip::from));
    List<Dip> dips = new ArrayList<>();
    for (Dip part : parts) {
      if (dips.isEmpty() || dips.getLast().to() < part.from()) {
        dips.add(part);
      } else {
        Dip last = dips.removeLast();
        List<Span> both = Stream.concat(last.outages().stream(), part.outages().stream()).toList();
        dips.add(
            new Dip(
                last.from(),
                Math.max(last.to(), part.to()),
                both,
                last.lost() + part.lost(),
                last.interrupted() + part.interrupted()));
      }
    }
    return dips;
  }

  /** When the losses of the first of these buckets go on, if too little lies in between. */
  private OptionalLong nextLoss(List<Span> buckets, long threshold) {
    double share = lostShare(inBucket(buckets.getFirst(), threshold));
    double expected = 0;
    for (Span next : buckets.subList(1, buckets.size())) {
      if (isDegraded(next, threshold)) {
        return OptionalLong.of(lostAt(next, threshold)[0]);
      }
      expected += share * inBucket(next, threshold).size();
      if (expected >= 5 || next.to() - buckets.getFirst().to() >= SECOND) {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(NEVER);
  }

  /** When the last success of a bucket or the next ended that nearly timed out. */
  private long waitedUntil(Span bucket, long threshold) {
    long nearly = Math.max(threshold, Math.min(timeout, duration) / 2);
    return buckets().stream()
        .filter(each ->
            each.equals(bucket)
                || (each.from() == bucket.to() && startAfter(faults, bucket.from()) != each.from()))
        .flatMap(each -> dueIn(each).stream())
        .filter(op -> op.served())
        .filter(op -> Math.min(op.end(), startAfter(begun, op.due())) - op.line().start() >= nearly)
        .mapToLong(Op::end)
        .max()
        .orElse(0);
  }

  private long[] lostAt(Span bucket, long threshold) {
    return inBucket(bucket, threshold).stream()
        .filter(Op::lost)
        .mapToLong(Op::due)
        .sorted()
        .toArray();
  }

  // What each fault did

  private static long startAfter(List<FaultSpan> faults, long time) {
    return faults.stream().mapToLong(FaultSpan::from).filter(at -> at > time).min().orElse(NEVER);
  }

  private long lastEdge(long time) {
    return edges(faults).filter(edge -> edge <= time).max().orElse(0);
  }

  private List<Dip> dipsOf(FaultSpan fault, List<Dip> all, long threshold) {
    List<Dip> first = dipsAfter(fault, all, threshold);
    Predicate<Dip> relapse =
        dip ->
            !first.isEmpty()
                && dip.from() - lastEdge(dip.from()) >= SECOND
                && startAfter(faults, dip.from()) - dip.from() >= threshold;
    Predicate<Dip> unclaimed =
        dip -> faults.stream().noneMatch(any -> dipsAfter(any, all, threshold).contains(dip));
    Stream<Dip> kept =
        all.stream()
            .filter(
                dip -> startAfter(faults, fault.from()) <= dip.from() && dip.from() < fault.spent())
            .filter(dip -> !isStray(dip, lastEdge(dip.from()), threshold))
            .filter(relapse.or(unclaimed));
    return Stream.concat(first.stream(), kept).toList();
  }

  private boolean isStray(Dip dip, long since, long threshold) {
    List<Op> lately =
        buckets().stream()
            .filter(
                bucket -> since < dip.from() && new Span(since, dip.from() + 1).has(bucket.from()))
            .flatMap(bucket -> inBucket(bucket, threshold).stream())
            .toList();
    return dip.lost() <= 2
        && !lately.isEmpty()
        && (double) count(lately, Op::lost) <= 0.005 * (double) count(lately, Op::served);
  }

  private List<Dip> dipsAfter(FaultSpan fault, List<Dip> all, long threshold) {
    long later = startAfter(faults, fault.from());
    List<Dip> own = new ArrayList<>();
    for (Dip dip : all) {
      long previous = own.isEmpty() ? 0 : own.getLast().to();
      long quiet = dip.from() - Math.max(Math.max(fault.spent(), previous), lastEdge(dip.from()));
      boolean ofLater = dip.from() > later - threshold && dip.from() - fault.from() >= threshold;
      long since = Math.max(Math.max(fault.from(), previous), lastEdge(dip.from()));
      boolean stray = isStray(dip, since, threshold);
      boolean unrelated = dip.outages().isEmpty() && (quiet >= 5 * SECOND || stray);
      if (dip.to() > fault.from() && dip.from() < later && !ofLater && !unrelated) {
        own.add(dip);
      }
    }
    return own;
  }

  /** Has one for each fault that acted, in order. */
  List<Impact> impacts(long threshold) {
    List<Dip> all = dips(threshold);
    List<Impact> impacts = new ArrayList<>();
    List<Span> stretches = new ArrayList<>();
    for (FaultSpan fault : faults) {
      List<Dip> dips = dipsOf(fault, all, threshold);
      long next = startAfter(faults, Math.max(fault.from(), fault.spent() - 1));
      long back = dips.isEmpty() ? 0 : dips.getLast().to();
      long over = Math.max(fault.spent(), back);
      boolean resumes =
          outages(threshold).stream().anyMatch(outage -> outage.to() == over)
              && ops.stream().anyMatch(op -> op.served() && op.end() == over);
      long rounded =
          usedBuckets(threshold).stream()
              .filter(bucket -> bucket.has(over - 1))
              .filter(bucket ->
                  !resumes || LongStream.of(lostAt(bucket, threshold)).anyMatch(at -> at >= over))
              .mapToLong(Span::to)
              .max()
              .orElse(over);
      long until = Math.min(rounded, Math.min(next, duration));
      Span stretch = new Span(fault.from(), until);
      long claimed =
          stretches.stream()
              .filter(earlier -> earlier.from() < fault.from())
              .mapToLong(Span::to)
              .max()
              .orElse(0);
      Predicate<Op> caught =
          op -> new Span(claimed, fault.from()).has(op.due()) && isInterrupted(op);
      long served = count(dueIn(stretch), Op::served);
      long lost =
          count(
              inBucket(new Span(0, duration), threshold),
              op -> op.lost() && (stretch.has(op.due()) || caught.test(op)));
      long recover =
          dips.stream().mapToLong(dip -> dip.to() - timedFrom(dip, dips, fault)).max().orElse(0);
      String word = "measured";
      if (dips.isEmpty()) {
        word = served == 0 || (lost > 2 && isBackgroundOfPeak(threshold)) ? "untold" : "no dip";
      } else if (back >= Math.min(next, duration)) {
        word = next < duration ? "cut short" : "never";
      }
      List<Span> outages = dips.stream().flatMap(dip -> dip.outages().stream()).toList();
      List<Span> shown = within(outages, Math.max(warmUp, fault.from()), until);
      impacts.add(new Impact(until, served, lost, shown, word, recover));
      stretches.add(stretch);
    }
    return impacts;
  }

  private long timedFrom(Dip dip, List<Dip> own, FaultSpan fault) {
    long edge = lastEdge(dip.from());
    if (dip.from() < fault.spent()) {
      return fault.from();
    }
    long previous = own.stream().mapToLong(Dip::to).filter(to -> to <= dip.from()).max().orElse(0);
    return dip.lost() == 0 && dip.from() - Math.max(edge, previous) >= SECOND ? dip.from() : edge;
  }

  /** Did a dip that no fault has lose ten operations, and more than the background? */
  boolean hasUnexplainedLoss(long threshold) {
    List<Dip> all = dips(threshold);
    return all.stream()
        .filter(dip -> dip.lost() - dip.interrupted() >= 10)
        .filter(
            dip -> faults.stream().noneMatch(fault -> dipsOf(fault, all, threshold).contains(dip)))
        .anyMatch(dip -> exceedsBackground(dip, threshold));
  }

  /** Were ten operations lost outside the stretches, and may that be more than the background? */
  boolean hasLossOutsideStretches(long threshold) {
    List<Impact> impacts = impacts(threshold);
    List<Op> outside =
        buckets().stream()
            .filter(bucket -> bucket.from() >= firstFault)
            .filter(bucket ->
                IntStream.range(0, impacts.size())
                    .noneMatch(i ->
                        new Span(faults.get(i).from(), impacts.get(i).until()).has(bucket.from())))
            .flatMap(bucket -> uninterrupted(inBucket(bucket, threshold)).stream())
            .toList();
    boolean isMore =
        Stream.of(backgroundSample(threshold), withoutSpikes(calmBuckets(warmUp, threshold)))
            .filter(before -> !before.isEmpty())
            .anyMatch(before ->
                (lostShare(before) == 0 && lostShare(outside) > 0.005)
                    || losesMore(outside, before, 10));
    return count(outside, Op::lost) >= 10 && (isMore || isBackgroundOfPeak(threshold));
  }

  private List<Op> opsOf(Dip dip, long threshold) {
    return buckets().stream()
        .filter(bucket -> bucket.to() > dip.from() && bucket.from() < dip.to())
        .flatMap(bucket -> inBucket(bucket, threshold).stream())
        .toList();
  }

  private List<Op> uninterrupted(List<Op> some) {
    return some.stream().filter(op -> op.served() || !isInterrupted(op)).toList();
  }

  private boolean exceedsBackground(Dip dip, long threshold) {
    List<Op> before = backgroundSample(threshold);
    List<Op> later = uninterrupted(opsOf(dip, threshold));
    return lostShare(before) == 0 || losesMore(later, before, usedBuckets(threshold).size());
  }

  private boolean isBackgroundOfPeak(long threshold) {
    List<List<Op>> calm = calmBuckets(warmUp, threshold);
    List<Op> background = backgroundSample(threshold);
    return count(background, Op::lost) > 2
        && IntStream.range(0, calm.size() - 3)
            .mapToObj(i -> calm.subList(i, i + 4).stream().flatMap(List::stream).toList())
            .anyMatch(four -> losesMore(background, four, calm.size() - 3));
  }

  private static boolean losesMore(List<Op> one, List<Op> other, int tests) {
    double p = lostShare(Stream.concat(one.stream(), other.stream()).toList());
    double error = Math.sqrt(p * (1 - p) * (1.0 / one.size() + 1.0 / other.size()));
    return lostShare(one) - lostShare(other) > Math.sqrt(2.5 * 2.5 + 2 * Math.log(tests)) * error;
  }

  /** Did 100 refusals end, over a tenth of the fault phase, without a success between them? */
  private boolean hasOnlyRefusals() {
    TreeSet<Long> successes = new TreeSet<>(List.of(-1L));
    ops.stream().filter(Op::served).forEach(op -> successes.add(op.end()));
    return ops.stream()
        .filter(op -> op.type().equals("refused"))
        .collect(groupingBy(op -> successes.floor(op.end()), summarizingLong(Op::end)))
        .values()
        .stream()
        .anyMatch(ends -> ends.getCount() >= 100 && ends.getMax() - ends.getMin() >= duration / 10);
  }

  // Gates

  List<Span> windows(long length) {
    LongStream starts =
        LongStream.iterate(warmUp, at -> at + length < duration, at -> at + length / 10);
    return LongStream.concat(starts, LongStream.of(duration - length))
        .mapToObj(from -> new Span(from, from + length))
        .toList();
  }

  String availabilityGate(List<Span> spans, double atLeast, long threshold) {
    List<List<Op>> parts =
        spans.stream().map(this::dueIn).filter(part -> counted(part) > 0).toList();
    List<List<Op>> missed = parts.stream().filter(part -> share(part) < atLeast).toList();
    LongSummaryStatistics took =
        ops.stream()
            .filter(Op::served)
            .mapToLong(op -> op.end() - op.line().start())
            .summaryStatistics();
    boolean steadilySlow =
        fastest(startAfter(begun, -1)) == 0
            && fastest(duration) > 0
            && took.getMin() >= threshold
            && took.getMax() < 2 * took.getMin()
            && ops.stream().noneMatch(op -> op.lost() && op.line().age() >= 2 * took.getMin());
    Predicate<Op> certain = op -> op.lost() && !(steadilySlow && op.type().equals("openAtEnd"));
    return verdict(
        spans,
        missed.stream().flatMap(List::stream).anyMatch(certain),
        parts.isEmpty()
            || !missed.isEmpty()
            || omits(1 - atLeast, spans, threshold)
            || (loops > 0
                && spans.stream().anyMatch(span -> lostByTime(span, threshold) > 1 - atLeast)));
  }

  private double lostByTime(Span span, long threshold) {
    double brief =
        buckets().stream()
            .filter(bucket -> span.from() <= bucket.from() && bucket.to() <= span.to())
            .flatMap(bucket -> inBucket(bucket, threshold).stream())
            .filter(op -> op.type().equals("failed") && op.end() - op.due() < 100 * MILLI)
            .mapToDouble(
                op -> (double) (op.end() - op.due()) / loops / (double) (span.to() - span.from()))
            .sum();
    return brief == 0 ? 0 : brief + cover(blocked(threshold), span) / loops;
  }

  String latencyGate(List<Span> spans, int percent, long below, long threshold) {
    boolean broken = false;
    boolean open = false;
    boolean any = false;
    for (Span span : spans) {
      List<Op> sample =
          dueIn(span).stream()
              .filter(op -> op.served() || (op.lost() && UNANSWERED.contains(op.type())))
              .toList();
      if (!sample.isEmpty()) {
        long[] least = sample.stream().mapToLong(op -> op.end() - op.due()).toArray();
        long[] most =
            sample.stream().mapToLong(op -> op.served() ? op.end() - op.due() : NEVER).toArray();
        any = true;
        broken |= percentile(least, percent) >= below;
        open |= percentile(most, percent) >= below;
        long slow = LongStream.of(least).filter(each -> each >= below).sum();
        open |= loops > 0 && slow > (100 - percent) / 100.0 * loops * (span.to() - span.from());
      }
    }
    return verdict(spans, broken, open || !any || omits((100 - percent) / 100.0, spans, threshold));
  }

  /** Did a closed loop wait for more than a share of any span, all of it or its average client? */
  private boolean omits(double share, List<Span> spans, long threshold) {
    List<Span> blocked = blocked(threshold);
    List<Span> outages = outages(threshold);
    return loops > 0
        && spans.stream()
            .filter(span -> span.from() < span.to())
            .anyMatch(span -> cover(outages, span) > share || cover(blocked, span) / loops > share);
  }

  private List<Span> blocked(long threshold) {
    long step = 10 * MILLI;
    List<Span> blocked = new ArrayList<>();
    for (Op op : ops) {
      boolean unanswered = op.lost() && UNANSWERED.contains(op.type());
      long from = op.lost() ? op.due() : Math.max(op.due(), startAfter(begun, -1));
      long to = Math.min(op.end(), duration);
      if (from < to
          && (unanswered
              || (op.lost() && to - from >= 100 * MILLI)
              || (op.served() && to - from >= Math.max(SECOND, threshold)))) {
        blocked.add(new Span(from / step * step, to / step * step));
      }
    }
    return blocked;
  }

  private static double cover(List<Span> parts, Span span) {
    long sum =
        within(parts, span.from(), span.to()).stream()
            .mapToLong(part -> part.to() - part.from())
            .sum();
    return (double) sum / (double) (span.to() - span.from());
  }

  long nextFault(Span stretch) {
    return startAfter(faults, stretch.to() - 1);
  }

  /** A stretch, and the buckets after it in which too many successes were slow for a percentile. */
  Span withSlowBuckets(Span stretch, long next, int percent, long below, long threshold) {
    long until = stretch.to();
    for (Span bucket : usedBuckets(threshold)) {
      List<Op> served = dueIn(bucket).stream().filter(Op::served).toList();
      long slow = count(served, op -> op.due() >= warmUp && op.end() - op.due() >= below);
      if (bucket.from() < Math.min(next, until + 5 * SECOND)
          && 100 * slow > (long) Math.min(10, 100 - percent) * served.size()) {
        until = Math.max(until, bucket.to());
      }
    }
    return new Span(stretch.from(), until, stretch.withOpen());
  }

  private String verdict(List<Span> spans, boolean broken, boolean open) {
    if (broken) {
      return "violation";
    }
    boolean applied =
        spans.stream()
            .flatMap(span -> dueIn(span).stream())
            .noneMatch(op -> op.type().equals("neverStarted"));
    boolean mostlyDead =
        spans.stream()
            .map(this::dueIn)
            .anyMatch(part ->
                counted(part) > 0
                    && count(part, op -> op.type().equals("clientDied")) > counted(part));
    return open || !applied || mostlyDead || hasOnlyRefusals() ? "undecided" : "pass";
  }
}
