package dev.faultline.family.programs;

import dev.faultline.family.programs.traffic.Exchange;
import dev.faultline.family.programs.traffic.TrafficSegment;
import dev.faultline.recording.Happening;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Happening.Step;
import dev.faultline.recording.Recording;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the statements, commands and requests for an explanation. Repetitions that ended alike
 * share a sentence.
 */
final class ExchangeDescriber {
  private static final int MAX_PROBLEMS = 3;
  private static final int MAX_FREQUENT = 2;
  private static final int MAX_WRITES = 5;
  private static final int MAX_NAMED_CLIENTS = 3;
  private static final long LONG_WAIT = TimeUnit.SECONDS.toNanos(1);

  private final ExplanationSentenceSelector builder;
  private final Collection<Long> events;
  private final long until;
  private final List<Recording.Stop> stops;
  private final Map<Exchange, Occurrence> occurrences = new LinkedHashMap<>();
  private final Set<Exchange> described = new HashSet<>();
  private final Set<Object> describedKinds = new HashSet<>();

  /**
   * An exchange in the recording.
   *
   * @param event the event that sent the request
   * @param arrivals the events in which its segments arrived, in both directions
   */
  private record Occurrence(Exchange exchange, long event, List<Step> arrivals) {}

  /** Creates the describer, which adds the events of its sentences to {@code events}. */
  ExchangeDescriber(
      Recording recording,
      ExplanationSentenceSelector builder,
      Collection<Long> events,
      long until) {
    this.builder = builder;
    this.events = events;
    this.until = until;
    this.stops = recording.stops();
    recording.happenings().forEach(this::index);
  }

  private void index(Happening happening) {
    if (happening instanceof Sending sending
        && sending.content() instanceof TrafficSegment segment
        && segment.isFromClient()
        && sending.time() <= until
        && !sending.from().equals(FinalChecker.NODE)) {
      for (Exchange exchange : segment.exchanges()) {
        occurrences.putIfAbsent(
            exchange, new Occurrence(exchange, sending.event(), new ArrayList<>()));
      }
    } else if (happening instanceof Step step && step.content() instanceof TrafficSegment segment) {
      for (Exchange exchange : segment.exchanges()) {
        Occurrence occurrence = occurrences.get(exchange);
        if (occurrence != null && step.time() <= until) {
          occurrence.arrivals().add(step);
        }
      }
    }
  }

  /** Describes the exchanges since a time that mention a value, and returns their segments. */
  Set<Step> describeMentions(String value, Pattern pattern, long from, int most) {
    List<List<Occurrence>> groups =
        groups(each -> each.exchange().sent() >= from && mentions(each, pattern));
    return describeGroups(withSeparateWrites(groups, most), value, pattern, most);
  }

  /**
   * Describes the exchanges of all clients that mention a key, and returns whether any is more than
   * a read. A server may lose the key in a restart, so no sentence spans one.
   */
  boolean describeKey(String key, int most) {
    Pattern word = Pattern.compile("(?<![A-Za-z0-9])" + Pattern.quote(key) + "(?![A-Za-z0-9])");
    List<List<Occurrence>> groups = groups(each -> mentions(each, word), this::earlierStops);
    describeGroups(withSeparateWrites(groups, most), key, word, most);
    return groups.stream().anyMatch(group -> !isRead(group));
  }

  /** A duplicate may be the violation, so each change of rows gets a sentence if there is room. */
  private static List<List<Occurrence>> withSeparateWrites(
      List<List<Occurrence>> groups, int most) {
    List<List<Occurrence>> separate =
        groups.stream()
            .flatMap(group ->
                group.getFirst().exchange().hasChangedRows()
                    ? group.stream().map(List::of)
                    : Stream.of(group))
            .sorted(Comparator.comparingLong(group -> group.getFirst().event()))
            .toList();
    return separate.stream().filter(group -> !isRead(group)).count() <= most ? separate : groups;
  }

  private static boolean isRead(List<Occurrence> group) {
    return group.getFirst().exchange().isRead();
  }

  private static boolean mentions(Occurrence each, Pattern pattern) {
    return pattern.matcher(each.exchange().request()).find() || hasInBytes(each, pattern);
  }

  /** If the groups are too many, reads are left out first. */
  private Set<Step> describeGroups(
      List<List<Occurrence>> groups, String value, Pattern pattern, int most) {
    Map<Boolean, List<List<Occurrence>>> byIsRead =
        groups.stream().collect(Collectors.partitioningBy(ExchangeDescriber::isRead));
    List<List<Occurrence>> kept = ends(byIsRead.getOrDefault(false, List.of()), most);
    kept.addAll(ends(byIsRead.getOrDefault(true, List.of()), most - kept.size()));
    for (List<Occurrence> group : kept) {
      boolean isVisible = pattern.matcher(group.getFirst().exchange().describe()).find();
      describe(group, isVisible ? "" : ", about " + value);
    }
    return groups.stream()
        .flatMap(List::stream)
        .flatMap(each -> each.arrivals().stream())
        .collect(Collectors.toSet());
  }

  private long earlierStops(Occurrence each) {
    return stops.stream()
        .filter(stop -> stop.node().equals(each.exchange().server()) && stop.event() < each.event())
        .count();
  }

  /** The first exchanges show where a value came from, and the last what became of it. */
  private static <T> List<T> ends(List<T> all, int most) {
    List<T> kept = new ArrayList<>(all);
    if (kept.size() > most) {
      kept.subList((most + 1) / 2, kept.size() - most / 2).clear();
    }
    return kept;
  }

  /** Bodies and rows are not decoded, so a segment counts only if it is of no other exchange. */
  private static boolean hasInBytes(Occurrence occurrence, Pattern pattern) {
    return !occurrence.exchange().isRoutine()
        && occurrence.arrivals().stream()
            .anyMatch(step ->
                step.content() instanceof TrafficSegment segment
                    && segment.exchanges().stream().filter(any -> !any.isRoutine()).limit(2).count()
                        == 1
                    && pattern.matcher(segment.payload()).find());
  }

  /** Describes the first exchanges since a time that failed, waited long or got no answer. */
  void describeProblems(long from) {
    describeFirst(
        MAX_PROBLEMS, groups(each -> each.exchange().sent() >= from && isProblem(each.exchange())));
  }

  private boolean isProblem(Exchange exchange) {
    return exchange.hasFailed()
        || (exchange.isAbandoned() && !exchange.isRoutine())
        || exchange.waited() >= LONG_WAIT
        // The end of a run interrupts whatever was sent last.
        || (!exchange.isAnswered() && !exchange.isRoutine() && until - exchange.sent() > LONG_WAIT);
  }

  /** Describes what the nodes did most often since a time, and otherwise what they did last. */
  void describeFrequent(long from) {
    Comparator<List<Occurrence>> bySize = Comparator.comparingInt(List::size);
    describeFirst(
        MAX_FREQUENT,
        groups(each -> each.exchange().sent() >= from && !each.exchange().isRoutine()).stream()
            .sorted(bySize.thenComparingLong(group -> group.getLast().event()).reversed())
            .toList());
  }

  /** Describes the last statement of each kind that changed rows, the latest kinds first. */
  void describeLastWrites() {
    describeFirst(
        MAX_WRITES,
        groups(each -> each.exchange().hasChangedRows()).stream()
            .map(List::reversed)
            .sorted(Comparator.comparingLong(group -> -group.getFirst().event()))
            .toList());
  }

  /** Several clients usually see the same consequence of one cause, and one of them suffices. */
  private void describeFirst(int most, List<List<Occurrence>> groups) {
    int limit = describedKinds.size() + most;
    for (List<Occurrence> group : groups) {
      if (describedKinds.size() < limit
          && !describedKinds.contains(group.getFirst().exchange().kind())) {
        describe(group, "");
      }
    }
  }

  private List<List<Occurrence>> groups(Predicate<Occurrence> isWanted) {
    return groups(isWanted, each -> each.exchange().client());
  }

  /** Groups the exchanges that are not yet described, by their kind and a further property. */
  private List<List<Occurrence>> groups(
      Predicate<Occurrence> isWanted, Function<Occurrence, Object> property) {
    Map<Object, List<Occurrence>> groups = new LinkedHashMap<>();
    for (Occurrence each : occurrences.values()) {
      if (!described.contains(each.exchange()) && isWanted.test(each)) {
        groups
            .computeIfAbsent(
                List.of(each.exchange().kind(), property.apply(each)), kind -> new ArrayList<>())
            .add(each);
      }
    }
    return List.copyOf(groups.values());
  }

  private static String otherClients(List<Occurrence> group) {
    List<String> others =
        group.stream().map(each -> each.exchange().client().name()).distinct().skip(1).toList();
    if (others.isEmpty()) {
      return "";
    }
    return ", also from "
        + (others.size() <= MAX_NAMED_CLIENTS
            ? String.join(", ", others)
            : others.size() + " other nodes");
  }

  private void describe(List<Occurrence> group, String topic) {
    group.forEach(each -> described.add(each.exchange()));
    Occurrence first = group.getFirst();
    Exchange exchange = first.exchange();
    describedKinds.add(exchange.kind());
    String repetitions =
        group.size() == 1
            ? ""
            : " (and "
                + NumberFormats.count(group.size() - 1)
                + (group.getLast().event() < first.event()
                    ? " like it since "
                    : " more like it until ")
                + NumberFormats.moment(group.getLast().exchange().sent())
                + otherClients(group)
                + ")";
    builder.add(
        exchange.sent(),
        first.event(),
        List.of(exchange.client()),
        "to " + exchange.server() + topic + ": " + exchange.describe() + repetitions,
        Priority.CONTEXT);
    events.add(first.event());
    // The first and the last segment suffice for the diagram.
    if (!first.arrivals().isEmpty()) {
      Stream.of(first.arrivals().getFirst(), first.arrivals().getLast())
          .forEach(step -> events.addAll(List.of(step.cause(), step.event())));
    }
  }
}
