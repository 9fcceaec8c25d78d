package dev.faultline.ledger;

import static dev.faultline.ledger.BucketReference.losesMore;
import static dev.faultline.ledger.BucketReference.lostShare;
import static dev.faultline.ledger.BucketReference.withoutSpikes;
import static dev.faultline.ledger.Reference.SECOND;
import static dev.faultline.ledger.Reference.count;
import static dev.faultline.ledger.Reference.startAfter;
import static dev.faultline.ledger.Reference.within;

import dev.faultline.fault.FaultSpan;
import dev.faultline.ledger.DipReference.Dip;
import dev.faultline.ledger.Reference.Op;
import dev.faultline.ledger.Reference.Span;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Assigns dips to faults: the stretch, the losses and the time to recover of each. */
final class ImpactReference {
  /** What a fault did; {@code recover} is the word of the files. */
  record Impact(
      long until, long served, long lost, List<Span> outages, String recover, long recoverNanos) {}

  private final Reference reference;
  private final BucketReference buckets;
  private final List<Span> outages;
  private final List<Dip> allDips;
  private final long threshold;

  ImpactReference(Reference reference, DipReference dips, long threshold) {
    this.reference = reference;
    this.buckets = new BucketReference(reference, threshold);
    this.outages = dips.outages();
    this.allDips = dips.dips();
    this.threshold = threshold;
  }

  private long lastEdge(long time) {
    return reference.faults.stream()
        .flatMapToLong(fault -> LongStream.of(fault.from(), fault.spent()))
        .filter(edge -> edge <= time)
        .max()
        .orElse(0);
  }

  private List<Dip> dipsOf(FaultSpan fault) {
    List<Dip> first = dipsAfter(fault);
    Predicate<Dip> relapse =
        dip ->
            !first.isEmpty()
                && dip.from() - lastEdge(dip.from()) >= SECOND
                && startAfter(reference.faults, dip.from()) - dip.from() >= threshold;
    Predicate<Dip> unclaimed =
        dip -> reference.faults.stream().noneMatch(any -> dipsAfter(any).contains(dip));
    Stream<Dip> kept =
        allDips.stream()
            .filter(dip ->
                startAfter(reference.faults, fault.from()) <= dip.from()
                    && dip.from() < fault.spent())
            .filter(dip -> !isStray(dip, lastEdge(dip.from())))
            .filter(relapse.or(unclaimed));
    return Stream.concat(first.stream(), kept).toList();
  }

  private boolean isStray(Dip dip, long since) {
    List<Op> lately =
        buckets.all().stream()
            .filter(
                bucket -> since < dip.from() && new Span(since, dip.from() + 1).has(bucket.from()))
            .flatMap(bucket -> buckets.inBucket(bucket).stream())
            .toList();
    return dip.lost() <= 2
        && !lately.isEmpty()
        && (double) count(lately, Op::lost) <= 0.005 * (double) count(lately, Op::served);
  }

  private List<Dip> dipsAfter(FaultSpan fault) {
    long later = startAfter(reference.faults, fault.from());
    List<Dip> own = new ArrayList<>();
    for (Dip dip : allDips) {
      long previous = own.isEmpty() ? 0 : own.getLast().to();
      long quiet = dip.from() - Math.max(Math.max(fault.spent(), previous), lastEdge(dip.from()));
      boolean ofLater = dip.from() > later - threshold && dip.from() - fault.from() >= threshold;
      long since = Math.max(Math.max(fault.from(), previous), lastEdge(dip.from()));
      boolean stray = isStray(dip, since);
      boolean unrelated = dip.outages().isEmpty() && (quiet >= 5 * SECOND || stray);
      if (dip.to() > fault.from() && dip.from() < later && !ofLater && !unrelated) {
        own.add(dip);
      }
    }
    return own;
  }

  /** Has one for each fault that acted, in order. */
  List<Impact> impacts() {
    List<Impact> impacts = new ArrayList<>();
    List<Span> stretches = new ArrayList<>();
    for (FaultSpan fault : reference.faults) {
      List<Dip> dips = dipsOf(fault);
      long next = startAfter(reference.faults, Math.max(fault.from(), fault.spent() - 1));
      long back = dips.isEmpty() ? 0 : dips.getLast().to();
      long over = Math.max(fault.spent(), back);
      boolean resumes =
          outages.stream().anyMatch(outage -> outage.to() == over)
              && reference.ops.stream().anyMatch(op -> op.served() && op.end() == over);
      long rounded =
          buckets.used().stream()
              .filter(bucket -> bucket.has(over - 1))
              .filter(bucket ->
                  !resumes || LongStream.of(buckets.lostAt(bucket)).anyMatch(at -> at >= over))
              .mapToLong(Span::to)
              .max()
              .orElse(over);
      long until = Math.min(rounded, Math.min(next, reference.duration));
      Span stretch = new Span(fault.from(), until);
      long claimed =
          stretches.stream()
              .filter(earlier -> earlier.from() < fault.from())
              .mapToLong(Span::to)
              .max()
              .orElse(0);
      Predicate<Op> caught =
          op -> new Span(claimed, fault.from()).has(op.due()) && buckets.isInterrupted(op);
      long served = count(reference.dueIn(stretch), Op::served);
      long lost =
          count(
              buckets.inBucket(new Span(0, reference.duration)),
              op -> op.lost() && (stretch.has(op.due()) || caught.test(op)));
      long recover =
          dips.stream().mapToLong(dip -> dip.to() - timedFrom(dip, dips, fault)).max().orElse(0);
      String word = "measured";
      if (dips.isEmpty()) {
        word = served == 0 || (lost > 2 && buckets.isBackgroundOfPeak()) ? "untold" : "no dip";
      } else if (back >= Math.min(next, reference.duration)) {
        word = next < reference.duration ? "cut short" : "never";
      }
      List<Span> own = dips.stream().flatMap(dip -> dip.outages().stream()).toList();
      List<Span> shown = within(own, Math.max(reference.warmUp, fault.from()), until);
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
  boolean hasUnexplainedLoss() {
    return allDips.stream()
        .filter(dip -> dip.lost() - dip.interrupted() >= 10)
        .filter(dip -> reference.faults.stream().noneMatch(fault -> dipsOf(fault).contains(dip)))
        .anyMatch(dip -> exceedsBackground(dip));
  }

  /** Were ten operations lost outside the stretches, and may that be more than the background? */
  boolean hasLossOutsideStretches() {
    List<Impact> impacts = impacts();
    List<Op> outside =
        buckets.all().stream()
            .filter(bucket -> bucket.from() >= reference.firstFault)
            .filter(bucket ->
                IntStream.range(0, impacts.size())
                    .noneMatch(i ->
                        new Span(reference.faults.get(i).from(), impacts.get(i).until())
                            .has(bucket.from())))
            .flatMap(bucket -> buckets.uninterrupted(buckets.inBucket(bucket)).stream())
            .toList();
    boolean isMore =
        Stream.of(buckets.backgroundSample(), withoutSpikes(buckets.calmBuckets(reference.warmUp)))
            .filter(before -> !before.isEmpty())
            .anyMatch(before ->
                (lostShare(before) == 0 && lostShare(outside) > 0.005)
                    || losesMore(outside, before, 10));
    return count(outside, Op::lost) >= 10 && (isMore || buckets.isBackgroundOfPeak());
  }

  private List<Op> opsOf(Dip dip) {
    return buckets.all().stream()
        .filter(bucket -> bucket.to() > dip.from() && bucket.from() < dip.to())
        .flatMap(bucket -> buckets.inBucket(bucket).stream())
        .toList();
  }

  private boolean exceedsBackground(Dip dip) {
    List<Op> before = buckets.backgroundSample();
    List<Op> later = buckets.uninterrupted(opsOf(dip));
    return lostShare(before) == 0 || losesMore(later, before, buckets.used().size());
  }

  long nextFault(Span stretch) {
    return startAfter(reference.faults, stretch.to() - 1);
  }
}
