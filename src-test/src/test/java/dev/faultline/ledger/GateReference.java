package dev.faultline.ledger;

import static dev.faultline.ledger.Reference.MILLI;
import static dev.faultline.ledger.Reference.NEVER;
import static dev.faultline.ledger.Reference.SECOND;
import static dev.faultline.ledger.Reference.count;
import static dev.faultline.ledger.Reference.counted;
import static dev.faultline.ledger.Reference.percentile;
import static dev.faultline.ledger.Reference.share;
import static dev.faultline.ledger.Reference.startAfter;
import static dev.faultline.ledger.Reference.within;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summarizingLong;

import dev.faultline.ledger.Reference.Op;
import dev.faultline.ledger.Reference.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The verdicts of availability and latency gates. */
final class GateReference {
  private static final Set<String> UNANSWERED =
      Set.of("timedOut", "neverStarted", "openAtEnd", "clientDied");

  private final Reference reference;
  private final BucketReference buckets;
  private final List<Span> outages;
  private final long threshold;

  GateReference(Reference reference, DipReference dips, long threshold) {
    this.reference = reference;
    this.buckets = new BucketReference(reference, threshold);
    this.outages = dips.outages();
    this.threshold = threshold;
  }

  List<Span> windows(long length) {
    LongStream starts =
        LongStream.iterate(
            reference.warmUp, at -> at + length < reference.duration, at -> at + length / 10);
    return LongStream.concat(starts, LongStream.of(reference.duration - length))
        .mapToObj(from -> new Span(from, from + length))
        .toList();
  }

  String availabilityGate(List<Span> spans, double atLeast) {
    List<List<Op>> parts =
        spans.stream().map(reference::dueIn).filter(part -> counted(part) > 0).toList();
    List<List<Op>> missed = parts.stream().filter(part -> share(part) < atLeast).toList();
    LongSummaryStatistics took =
        reference.ops.stream()
            .filter(Op::served)
            .mapToLong(op -> op.end() - op.line().start())
            .summaryStatistics();
    boolean steadilySlow =
        reference.fastest(startAfter(reference.begun, -1)) == 0
            && reference.fastest(reference.duration) > 0
            && took.getMin() >= threshold
            && took.getMax() < 2 * took.getMin()
            && reference.ops.stream()
                .noneMatch(op -> op.lost() && op.line().age() >= 2 * took.getMin());
    Predicate<Op> certain = op -> op.lost() && !(steadilySlow && op.type().equals("openAtEnd"));
    return verdict(
        spans,
        missed.stream().flatMap(List::stream).anyMatch(certain),
        parts.isEmpty()
            || !missed.isEmpty()
            || omits(1 - atLeast, spans)
            || (reference.loops > 0
                && spans.stream().anyMatch(span -> lostByTime(span) > 1 - atLeast)));
  }

  private double lostByTime(Span span) {
    double brief =
        buckets.all().stream()
            .filter(bucket -> span.from() <= bucket.from() && bucket.to() <= span.to())
            .flatMap(bucket -> buckets.inBucket(bucket).stream())
            .filter(op -> op.type().equals("failed") && op.end() - op.due() < 100 * MILLI)
            .mapToDouble(op ->
                (double) (op.end() - op.due())
                    / reference.loops
                    / (double) (span.to() - span.from()))
            .sum();
    return brief == 0 ? 0 : brief + cover(blocked(), span) / reference.loops;
  }

  String latencyGate(List<Span> spans, int percent, long below) {
    boolean broken = false;
    boolean open = false;
    boolean any = false;
    for (Span span : spans) {
      List<Op> due = reference.dueIn(span);
      List<Op> sample = due.stream().filter(GateReference::hasLatency).toList();
      long answered =
          count(due, op -> op.served() || Set.of("failed", "refused").contains(op.type()));
      open |= answered >= 10 && 10 * count(due, Op::served) < answered;
      if (!sample.isEmpty()) {
        long[] least = sample.stream().mapToLong(op -> op.end() - op.due()).toArray();
        long[] most =
            sample.stream().mapToLong(op -> op.served() ? op.end() - op.due() : NEVER).toArray();
        any = true;
        broken |= percentile(least, percent) >= below;
        open |= percentile(most, percent) >= below;
        long slow = LongStream.of(least).filter(each -> each >= below).sum();
        open |=
            reference.loops > 0
                && slow > (100 - percent) / 100.0 * reference.loops * (span.to() - span.from());
      }
    }
    return verdict(spans, broken, open || !any || omits((100 - percent) / 100.0, spans));
  }

  static boolean hasLatency(Op op) {
    return op.served() || (op.lost() && UNANSWERED.contains(op.type()));
  }

  /** Do the spans together, or an average window, have enough operations for a limit? */
  boolean hasSample(List<Span> spans, boolean areWindows, Predicate<Op> inSample, int percent) {
    Stream<List<Op>> parts = spans.stream().map(reference::dueIn);
    long size =
        areWindows
            ? (long)
                parts
                    .mapToLong(part -> count(part, inSample))
                    .filter(each -> each > 0)
                    .average()
                    .orElse(0)
            : count(parts.flatMap(List::stream).distinct().toList(), inSample);
    return percent == 100 || 10 * size >= 9L * Math.ceilDiv(100, 100 - percent);
  }

  /** Did a closed loop wait for more than a share of any span, all of it or its average client? */
  private boolean omits(double share, List<Span> spans) {
    List<Span> blocked = blocked();
    return reference.loops > 0
        && spans.stream()
            .filter(span -> span.from() < span.to())
            .anyMatch(span ->
                cover(outages, span) > share || cover(blocked, span) / reference.loops > share);
  }

  private List<Span> blocked() {
    long step = 10 * MILLI;
    List<Span> blocked = new ArrayList<>();
    for (Op op : reference.ops) {
      boolean unanswered = op.lost() && UNANSWERED.contains(op.type());
      long from = op.lost() ? op.due() : Math.max(op.due(), startAfter(reference.begun, -1));
      long to = Math.min(op.end(), reference.duration);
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

  /** A stretch, and the buckets after it in which too many successes were slow for a percentile. */
  Span withSlowBuckets(Span stretch, long next, int percent, long below) {
    long until = stretch.to();
    for (Span bucket : buckets.used()) {
      List<Op> served = reference.dueIn(bucket).stream().filter(Op::served).toList();
      long slow = count(served, op -> op.due() >= reference.warmUp && op.end() - op.due() >= below);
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

    boolean mostlyDead =
        spans.stream()
            .map(reference::dueIn)
            .anyMatch(part ->
                counted(part) > 0
                    && count(part, op -> op.type().equals("clientDied")) > counted(part));
    return open || mostlyDead || hasOnlyRefusals() ? "undecided" : "pass";
  }

  /** Did 100 refusals end, over a tenth of the fault phase, without a success between them? */
  private boolean hasOnlyRefusals() {
    TreeSet<Long> successes = new TreeSet<>(List.of(-1L));
    reference.ops.stream().filter(Op::served).forEach(op -> successes.add(op.end()));
    return reference.ops.stream()
        .filter(op -> op.type().equals("refused"))
        .collect(groupingBy(op -> successes.floor(op.end()), summarizingLong(Op::end)))
        .values()
        .stream()
        .anyMatch(ends ->
            ends.getCount() >= 100 && ends.getMax() - ends.getMin() >= reference.duration / 10);
  }
}
