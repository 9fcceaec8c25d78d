package dev.faultline.ledger;

import static dev.faultline.ledger.BucketReference.lostShare;
import static dev.faultline.ledger.Reference.MILLI;
import static dev.faultline.ledger.Reference.NEVER;
import static dev.faultline.ledger.Reference.SECOND;
import static dev.faultline.ledger.Reference.count;
import static dev.faultline.ledger.Reference.share;
import static dev.faultline.ledger.Reference.startAfter;
import static java.util.Comparator.comparingLong;

import dev.faultline.ledger.Reference.Op;
import dev.faultline.ledger.Reference.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Outages, and the dips that they form with degraded buckets. */
final class DipReference {
  record Dip(long from, long to, List<Span> outages, long lost, long interrupted) {}

  private final Reference reference;
  private final BucketReference buckets;
  private final long threshold;
  private final List<Span> outages;

  DipReference(Reference reference, long threshold) {
    this.reference = reference;
    this.buckets = new BucketReference(reference, threshold);
    this.threshold = threshold;
    this.outages = List.copyOf(findOutages());
  }

  /** Includes those of the warm-up. */
  List<Span> outages() {
    return outages;
  }

  private List<Span> findOutages() {
    TreeSet<Long> successes = new TreeSet<>(List.of(-1L, NEVER));
    reference.ops.stream().filter(Op::served).forEach(op -> successes.add(op.end()));
    List<Span> outages = new ArrayList<>();
    for (long last : successes.headSet(NEVER)) {
      long next = successes.tailSet(last, false).first();
      if (next - threshold < Math.max(last, reference.firstFault)) {
        continue;
      }
      long newest =
          reference.ops.stream()
              .filter(op -> op.served() && op.end() <= last)
              .mapToLong(Op::due)
              .max()
              .orElse(0);
      List<Op> waiting =
          reference.ops.stream()
              .filter(op -> op.served() || op.lost())
              .filter(op -> op.due() >= newest && op.due() < next && op.end() > last)
              .toList();
      long first = waiting.stream().mapToLong(Op::due).min().orElse(NEVER);
      long from = Math.max(Math.max(last, first), reference.firstFault);
      Optional<Op> ending =
          reference.ops.stream().filter(op -> op.served() && op.end() == next).findFirst();
      long lastEnd =
          waiting.stream()
              .filter(op -> !ending.equals(Optional.of(op)))
              .mapToLong(Op::end)
              .max()
              .orElse(0);
      boolean nobodyTried =
          ending.map(op -> op.due() - lastEnd > SECOND && next - op.due() < threshold).orElse(true);
      long to = Math.min(nobodyTried ? lastEnd : next, reference.duration);
      long change =
          reference.begun.stream()
              .flatMapToLong(fault -> LongStream.of(fault.from(), fault.to()))
              .filter(at -> at <= to && at < reference.duration)
              .max()
              .orElse(0);
      boolean tail =
          reference.loops == 0
              && count(waiting, op -> op.lost() || op.end() - op.due() >= 100 * MILLI) <= 2
              && to - from < Math.max(SECOND, threshold)
              && (from - change >= 5 * SECOND || last - change >= SECOND);
      if (to - threshold >= from && !tail) {
        outages.add(new Span(from, to));
      }
    }
    return outages;
  }

  List<Dip> dips() {
    List<Span> outages = outages();
    List<Dip> parts = new ArrayList<>();
    for (Span outage : outages) {
      boolean ends = reference.ops.stream().anyMatch(op -> op.served() && op.end() == outage.to());
      parts.add(new Dip(outage.from(), ends ? outage.to() : NEVER, List.of(outage), 0, 0));
    }
    List<Span> used = buckets.used();
    for (int i = 0; i < used.size(); i++) {
      if (buckets.isDegraded(used.get(i))) {
        long[] lost = buckets.lostAt(used.get(i));
        long to = lost[lost.length - 1] + 1;
        if (outages.stream().noneMatch(outage -> outage.has(lost[lost.length - 1]))) {
          to =
              nextLoss(used.subList(i, used.size())).orElse(Math.max(to, waitedUntil(used.get(i))));
        }
        long interrupted =
            count(buckets.inBucket(used.get(i)), op -> op.lost() && buckets.isInterrupted(op));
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
  private OptionalLong nextLoss(List<Span> later) {
    double share = lostShare(buckets.inBucket(later.getFirst()));
    double expected = 0;
    for (Span next : later.subList(1, later.size())) {
      if (buckets.isDegraded(next)) {
        return OptionalLong.of(buckets.lostAt(next)[0]);
      }
      expected += share * buckets.inBucket(next).size();
      if (expected >= 5 || next.to() - later.getFirst().to() >= SECOND) {
        return OptionalLong.empty();
      }
    }
    return OptionalLong.of(NEVER);
  }

  /** When the last success of a bucket or the next ended that nearly timed out. */
  private long waitedUntil(Span bucket) {
    long nearly = Math.max(threshold, Math.min(reference.timeout, reference.duration) / 2);
    return buckets.all().stream()
        .filter(each ->
            each.equals(bucket)
                || (each.from() == bucket.to()
                    && startAfter(reference.faults, bucket.from()) != each.from()))
        .flatMap(each -> reference.dueIn(each).stream())
        .filter(op -> op.served())
        .filter(op ->
            Math.min(op.end(), startAfter(reference.begun, op.due())) - op.line().start() >= nearly)
        .mapToLong(Op::end)
        .max()
        .orElse(0);
  }
}
