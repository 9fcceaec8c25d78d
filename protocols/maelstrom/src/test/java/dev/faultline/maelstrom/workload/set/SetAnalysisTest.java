package dev.faultline.maelstrom.workload.set;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.check.Ending;
import dev.faultline.check.Verdict;
import dev.faultline.figures.MetricUnit;
import dev.faultline.figures.MetricValue;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.history.UnsentReason;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.workload.Acknowledged;
import dev.faultline.maelstrom.workload.set.Elements.Range;
import dev.faultline.maelstrom.workload.set.RandomSetHistory.Event;
import dev.faultline.maelstrom.workload.set.SetOperation.Add;
import dev.faultline.maelstrom.workload.set.SetOperation.Read;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SetAnalysisTest {
  private static final NodeId NODE = NodeId.of("n0");
  private static final long MILLISECOND = 1_000_000;

  /** Applies the definitions to the positions of events, one element at a time. */
  private static final class NaiveAnalysis {
    final List<Long> stable = new ArrayList<>();
    final List<Long> lost = new ArrayList<>();
    long neverRead;
    long missing;
    boolean hasFinalRead;

    private final List<Event> events;
    private final Ending ending;
    private final Map<Integer, Integer> invocations = new HashMap<>();

    NaiveAnalysis(RandomSetHistory history) {
      events = history.events;
      ending = history.ending;
      Map<Long, Integer> added = new TreeMap<>();
      for (int i = 0; i < events.size(); i++) {
        Event event = events.get(i);
        if (event.isInvocation()) {
          invocations.put(event.operation(), i);
          if (operation(event).operation() instanceof Add add) {
            added.put(add.element(), i);
          }
        }
        hasFinalRead |= event.time() > ending.duration() && isSuccess(event);
      }
      added.forEach(this::classify);
    }

    private Operation operation(Event event) {
      return ending.history().get(event.operation());
    }

    private boolean isSuccess(Event event) {
      return !event.isInvocation() && operation(event).outcome() instanceof Outcome.Ok;
    }

    private void classify(long element, int from) {
      int known = Integer.MAX_VALUE;
      int present = -1;
      int absent = -1;
      for (int i = from; i < events.size(); i++) {
        Event event = events.get(i);
        if (!isSuccess(event)) {
          continue;
        }
        int invocation = invocations.getOrDefault(event.operation(), -1);
        if (operation(event).operation() instanceof Add add) {
          known = add.element() == element ? Math.min(known, i) : known;
        } else if (event.values().contains(element)) {
          known = Math.min(known, i);
          present = Math.max(present, invocation);
        } else {
          absent = Math.max(absent, invocation);
        }
      }
      if (present > absent) {
        stable.add(millis(known, absent));
      } else if (absent > known) {
        lost.add(millis(known, present));
      } else {
        neverRead++;
      }
      missing += absent > known && events.get(absent).time() > ending.duration() ? 1 : 0;
    }

    private long millis(int from, int to) {
      return to < from ? 0 : (events.get(to).time() + 1 - events.get(from).time()) / MILLISECOND;
    }

    Map<String, Long> figures() {
      Map<String, Long> figures = new TreeMap<>();
      figures.put("attemptCount", stable.size() + lost.size() + neverRead);
      figures.put("stableCount", (long) stable.size());
      figures.put("staleCount", stable.stream().filter(millis -> millis > 0).count());
      figures.put("neverReadCount", neverRead);
      figures.put("duplicatedCount", 0L);
      addQuantiles("stableLatency", stable, figures);
      if (hasFinalRead) {
        figures.put("lostCount", (long) lost.size());
        figures.put("missingCount", missing);
        addQuantiles("lostLatency", lost, figures);
      }
      return figures;
    }

    private static void addQuantiles(String key, List<Long> values, Map<String, Long> figures) {
      List<Long> sorted = values.stream().sorted().toList();
      if (!sorted.isEmpty()) {
        figures.put(key + "Min", sorted.getFirst());
        figures.put(key + "Max", sorted.getLast());
        for (int percent : List.of(50, 95, 99)) {
          figures.put(key + "P" + percent, sorted.get(sorted.size() * percent / 100));
        }
      }
    }

    Verdict verdict() {
      if (missing > 0) {
        return Verdict.VIOLATION;
      }
      return stable.isEmpty() || !lost.isEmpty() ? Verdict.UNDECIDED : Verdict.PASS;
    }
  }

  /** Returns the measured figures, with times in milliseconds. */
  static Map<String, Long> figures(Ending ending) {
    SetCollector collector = new SetCollector(ending.duration());
    collector.onHistory(ending.history());
    Map<String, Long> figures = new TreeMap<>();
    for (MetricValue value : collector.measure(ending.end()).values()) {
      long unit = value.metric().unit().equals(MetricUnit.NANOSECONDS) ? MILLISECOND : 1;
      value
          .knownAmount()
          .ifPresent(amount -> figures.put(value.metric().key(), amount.longValue() / unit));
    }
    return figures;
  }

  static Verdict noLoss(Ending ending) {
    return new NoLossCheck("no-loss", "element").judge(ending).verdict();
  }

  private static Verdict noCreation(Ending ending) {
    return new NoCreationCheck("no-creation", "element").judge(ending).verdict();
  }

  @Test
  void agreesWithANaiveAnalysisOfRandomHistories() {
    Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
    for (long seed = 0; seed < 1_000; seed++) {
      RandomSetHistory history = new RandomSetHistory(seed);
      NaiveAnalysis naive = new NaiveAnalysis(history);

      assertThat(figures(history.ending)).as("seed %d", seed).isEqualTo(naive.figures());
      assertThat(noLoss(history.ending)).as("seed %d", seed).isEqualTo(naive.verdict());
      assertThat(noCreation(history.ending)).as("seed %d", seed).isNotEqualTo(Verdict.VIOLATION);
      verdicts.add(naive.verdict());
    }
    assertThat(verdicts).hasSize(3);
  }

  private static Operation operation(
      int id, Record request, Outcome<?> outcome, long from, long to) {
    return new Operation(
        id,
        NodeId.of("c" + (id + 1)),
        id,
        request,
        outcome,
        from * MILLISECOND,
        from * MILLISECOND,
        to * MILLISECOND);
  }

  private static Operation add(int id, long element, long from, long to) {
    return operation(id, new Add(element), new Outcome.Ok<>(new Acknowledged(NODE)), from, to);
  }

  private static Operation read(int id, String json, long from, long to) {
    return operation(
        id, new Read(), new Outcome.Ok<>(Elements.of(NODE, Json.parse(json))), from, to);
  }

  /** Returns a run whose fault phase ends after 100 ms. */
  private static Ending ending(Operation... history) {
    return new Ending(List.of(history), 100 * MILLISECOND, 300 * MILLISECOND, 0, 0);
  }

  @Test
  void measuresFromTheAcknowledgementToTheLastReadThatDiffers() {
    Ending ending =
        ending(add(0, 0, 1, 2), add(1, 1, 3, 4), read(2, "[1]", 32, 50), read(3, "[0]", 200, 201));

    assertThat(figures(ending))
        .containsEntry("stableLatencyMax", 30L)
        .containsEntry("lostLatencyMax", 28L);
  }

  @Test
  void reportsAnElementThatOnlyAnEarlierFinalReadLacks() {
    Ending ending = ending(add(0, 0, 1, 2), read(1, "[]", 200, 201), read(2, "[0]", 200, 201));

    assertThat(noLoss(ending)).isEqualTo(Verdict.VIOLATION);
    assertThat(figures(ending)).containsEntry("lostCount", 0L).containsEntry("missingCount", 1L);
  }

  @Test
  void acceptsFinalReadsThatDisagreeAboutAnAddWhichNoEarlierReadSaw() {
    Operation unknown = operation(1, new Add(1), new Outcome.Unknown<>(), 3, 4);

    assertThat(
            noLoss(
                ending(
                    add(0, 0, 1, 2),
                    unknown,
                    read(2, "[0,1]", 200, 201),
                    read(3, "[0]", 200, 201))))
        .isEqualTo(Verdict.PASS);
    assertThat(
            noLoss(
                ending(
                    add(0, 0, 1, 2), unknown, read(2, "[0,1]", 50, 51), read(3, "[0]", 200, 201))))
        .isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void ignoresAnAddThatWasNeverSent() {
    Operation queued =
        operation(0, new Add(0), new Outcome.Unknown<>(), 1, 1).asUnsent(UnsentReason.CLIENT_BUSY);
    Ending ending = ending(queued, read(1, "[0]", 200, 201));

    assertThat(figures(ending)).containsEntry("attemptCount", 0L);
    assertThat(noCreation(ending)).isEqualTo(Verdict.VIOLATION);
  }

  @Test
  void reportsAnElementOnlyIfItsReadEndedBeforeItsAddBegan() {
    assertThat(noCreation(ending(read(0, "[0]", 1, 2), add(1, 0, 3, 4))))
        .isEqualTo(Verdict.VIOLATION);
    assertThat(noCreation(ending(read(0, "[0]", 1, 3), add(1, 0, 3, 4)))).isEqualTo(Verdict.PASS);
  }

  @Test
  void keepsTheIntegersOfAReadAsRanges() {
    Elements elements =
        Elements.of(
            NODE,
            Json.parse(
                "[3, 9223372036854775807, 1, 2, 2, 2, -9223372036854775808, 7, 1.0, \"1\"]"));

    assertThat(elements.ranges())
        .containsExactly(
            new Range(Long.MIN_VALUE, Long.MIN_VALUE),
            new Range(1, 3),
            new Range(7, 7),
            new Range(Long.MAX_VALUE, Long.MAX_VALUE));
    assertThat(elements.duplicates()).containsExactly(new Range(2, 2));
    assertThat(elements.others()).containsExactly("1.0", "\"1\"");
  }
}
