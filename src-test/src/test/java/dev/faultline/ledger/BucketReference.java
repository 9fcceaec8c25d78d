package dev.faultline.ledger;

import static dev.faultline.ledger.Reference.SECOND;
import static dev.faultline.ledger.Reference.count;
import static dev.faultline.ledger.Reference.startAfter;

import dev.faultline.ledger.Reference.Op;
import dev.faultline.ledger.Reference.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The operations of each second, cut at the edges of faults, and their background error rate. */
final class BucketReference {
  private final Reference reference;
  private final long threshold;

  BucketReference(Reference reference, long threshold) {
    this.reference = reference;
    this.threshold = threshold;
  }

  List<Span> all() {
    LongStream seconds =
        LongStream.iterate(0, time -> time < reference.duration, time -> time + SECOND);
    TreeSet<Long> cuts = new TreeSet<>(List.of(reference.duration));
    seconds.forEach(cuts::add);
    reference.begun.forEach(fault -> cuts.addAll(List.of(fault.from(), fault.to())));
    return cuts.headSet(reference.duration).stream()
        .map(from -> new Span(from, cuts.tailSet(from, false).first()))
        .toList();
  }

  List<Op> inBucket(Span bucket) {
    return reference.dueIn(bucket).stream()
        .filter(op -> op.served() || op.lost())
        .filter(op -> op.line().age() < 0 || op.line().age() >= threshold)
        .toList();
  }

  List<Span> used() {
    return all().stream().filter(bucket -> !inBucket(bucket).isEmpty()).toList();
  }

  boolean isInterrupted(Op op) {
    return startAfter(reference.begun, op.due()) <= op.end();
  }

  List<List<Op>> calmBuckets(long from) {
    return all().stream()
        .filter(calm -> calm.from() >= from && calm.to() <= reference.firstFault)
        .map(calm -> uninterrupted(inBucket(calm)))
        .filter(calm -> !calm.isEmpty())
        .toList();
  }

  static double lostShare(List<Op> ops) {
    return (double) count(ops, Op::lost) / Math.max(1, ops.size());
  }

  private static boolean exceedsNoise(List<Op> ops, double b) {
    double n = ops.size();
    return (double) count(ops, Op::lost) > n * b + 1 + 4 * Math.sqrt(n * b * (1 - b));
  }

  List<Op> backgroundSample() {
    List<List<Op>> warm = calmBuckets(Math.max(reference.warmUp, reference.firstFault / 2));
    List<Op> recent = withoutSpikes(warm.isEmpty() ? calmBuckets(reference.firstFault / 2) : warm);
    List<Op> whole = withoutSpikes(calmBuckets(reference.warmUp));
    boolean isRare = lostShare(whole) > 0 && lostShare(whole) <= 0.005;
    return lostShare(recent) == 0 && isRare ? whole : recent;
  }

  static List<Op> withoutSpikes(List<List<Op>> calm) {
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

  boolean isDegraded(Span bucket) {
    double b = lostShare(backgroundSample());
    List<Op> due = inBucket(bucket);
    return bucket.from() >= reference.firstFault
        && (double) count(due, Op::lost) > due.size() * b + due.size() * 0.005
        && (b == 0 || exceedsNoise(due, b));
  }

  long[] lostAt(Span bucket) {
    return inBucket(bucket).stream().filter(Op::lost).mapToLong(Op::due).sorted().toArray();
  }

  List<Op> uninterrupted(List<Op> some) {
    return some.stream().filter(op -> op.served() || !isInterrupted(op)).toList();
  }

  boolean isBackgroundOfPeak() {
    List<List<Op>> calm = calmBuckets(reference.warmUp);
    List<Op> background = backgroundSample();
    return count(background, Op::lost) > 2
        && IntStream.range(0, calm.size() - 3)
            .mapToObj(i -> calm.subList(i, i + 4).stream().flatMap(List::stream).toList())
            .anyMatch(four -> losesMore(background, four, calm.size() - 3));
  }

  static boolean losesMore(List<Op> one, List<Op> other, int tests) {
    double p = lostShare(Stream.concat(one.stream(), other.stream()).toList());
    double error = Math.sqrt(p * (1 - p) * (1.0 / one.size() + 1.0 / other.size()));
    return lostShare(one) - lostShare(other) > Math.sqrt(2.5 * 2.5 + 2 * Math.log(tests)) * error;
  }
}
