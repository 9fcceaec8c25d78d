package dev.faultline.servicelevel;

import dev.faultline.figures.MetricSubject;
import dev.faultline.values.NumberFormats;
import dev.faultline.values.Rounding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Outages that read as one: those of several parts of the same kind at about the same time, such as
 * all partitions of a broker.
 *
 * @param outages at least one, the longest first
 */
public record OutageGroup(List<SubjectOutage> outages) {
  private static final int MAX_NAMED = 3;

  /** An outage is compared with this many of the latest groups. */
  private static final int MAX_CONCURRENT = 16;

  /** The share of its time that each outage of a group has in common with the first. */
  private static final double MIN_COMMON = 0.8;

  private record Kind(Optional<String> operation, Optional<String> part, Optional<String> place) {}

  public OutageGroup {
    outages = List.copyOf(outages);
  }

  /** Groups outages, and returns the group that held up the most load for the longest first. */
  public static List<OutageGroup> of(List<SubjectOutage> outages) {
    Map<Kind, List<List<SubjectOutage>>> groups = new LinkedHashMap<>();
    for (SubjectOutage outage : outages) {
      OperationSubject subject = outage.subject();
      List<List<SubjectOutage>> alike =
          groups.computeIfAbsent(
              new Kind(
                  subject.operation(), subject.part().map(MetricSubject::kind), subject.place()),
              kind -> new ArrayList<>());
      alike.reversed().stream()
          .limit(MAX_CONCURRENT)
          .filter(group -> coincide(group.getFirst(), outage))
          .findFirst()
          .ifPresentOrElse(
              group -> group.add(outage), () -> alike.add(new ArrayList<>(List.of(outage))));
    }
    Comparator<SubjectOutage> longestFirst = Comparator.comparingLong(outage -> -outage.length());
    return groups.values().stream()
        .flatMap(List::stream)
        .map(group -> new OutageGroup(group.stream().sorted(longestFirst).toList()))
        .sorted(Comparator.comparingDouble(OutageGroup::severity).reversed())
        .toList();
  }

  /** A part with few operations shows only some of an outage, so its margin counts too. */
  private static boolean coincide(SubjectOutage one, SubjectOutage other) {
    return !one.subject().equals(other.subject()) && mayCover(one, other) && mayCover(other, one);
  }

  private static boolean mayCover(SubjectOutage one, SubjectOutage other) {
    long overlap = Math.min(one.to(), other.to()) - Math.max(one.from(), other.from());
    return (double) (overlap + one.margin()) >= MIN_COMMON * (double) other.length();
  }

  private double severity() {
    return outages.stream().mapToDouble(outage -> outage.share() * (double) outage.length()).sum();
  }

  public long from() {
    return outages.stream().mapToLong(SubjectOutage::from).min().orElseThrow();
  }

  public long to() {
    return outages.stream().mapToLong(SubjectOutage::to).max().orElseThrow();
  }

  /** Returns the share of the load that its subjects have together. */
  public double share() {
    return Math.min(1, oneOfEachSubject().stream().mapToDouble(SubjectOutage::share).sum());
  }

  /** A subject with few operations can have several outages that fit the same group. */
  private List<SubjectOutage> oneOfEachSubject() {
    Set<OperationSubject> seen = new HashSet<>();
    return outages.stream().filter(outage -> seen.add(outage.subject())).toList();
  }

  public boolean isTotal() {
    return outages.getFirst().subject().isAll();
  }

  /**
   * Returns a sentence without a full stop: {@code no write succeeded on shard 2 from 20 s to 190 s
   * (33 % of the load)}.
   */
  public String describe() {
    OperationSubject subject = outages.getFirst().subject();
    boolean isOver = outages.stream().anyMatch(SubjectOutage::isOver);
    return "no "
        + subject.operation().orElse("operation")
        + " succeeded"
        + subject.part().map(part -> " on " + parts(part)).orElse("")
        + subject.place().map(place -> " for clients in " + place).orElse("")
        + " from "
        + time(from())
        + (isOver ? " to " + time(to()) : " on")
        + (isTotal() ? "" : " (" + percent(share()) + " of the load)");
  }

  /** Returns a short name for charts: {@code shard 2, write (33 % of the load)}. */
  public String label() {
    OperationSubject subject = outages.getFirst().subject();
    if (isTotal()) {
      return subject.name();
    }
    return subject.nameWith(this::parts) + " (" + percent(share()) + " of the load)";
  }

  private String parts(MetricSubject longest) {
    List<SubjectOutage> distinct = oneOfEachSubject();
    if (distinct.size() == 1) {
      return OperationSubject.name(longest);
    }
    String kinds = longest.kind().endsWith("s") ? longest.kind() : longest.kind() + "s";
    return distinct.size() > MAX_NAMED
        ? NumberFormats.count(distinct.size()) + " " + kinds + commonMembers(distinct)
        : kinds
            + " "
            + String.join(
                ", ",
                distinct.stream()
                    .map(outage -> outage.subject().part().orElseThrow().toString())
                    .sorted()
                    .toList());
  }

  /** Names the members that all parts have, if their names list them like {@code n1+n3}. */
  private static String commonMembers(List<SubjectOutage> outages) {
    List<String> common = new ArrayList<>(members(outages.getFirst()));
    outages.forEach(outage -> common.retainAll(members(outage)));
    return common.isEmpty() ? "" : " with " + String.join(" and ", common);
  }

  private static List<String> members(SubjectOutage outage) {
    return List.of(outage.subject().part().orElseThrow().toString().split("\\+", -1));
  }

  private static String time(long nanos) {
    return NumberFormats.since(nanos - nanos % 10_000_000);
  }

  /** Formats a share of the load, in whole percent unless it is near 0 or 1. */
  public static String percent(double share) {
    return share >= 0.01 && share <= 0.99
        ? Math.round(100 * share) + " %"
        : NumberFormats.percent(share, Rounding.DOWN);
  }
}
