package dev.faultline.reports.story;

import dev.faultline.reports.story.CausalGraph.Change;
import dev.faultline.reports.story.CausalGraph.Handler;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells unusual events from routine ones, such as heartbeats, by comparing them within one run. */
final class EventNovelty {
  /** A field is steady if it changes in at most one of this many messages. */
  private static final int STEADY = 6;

  /** A number is a counter if it rises at least this many times as often as it falls. */
  private static final int RISING = 4;

  /** What a node handled and how it reacted, without the contents. */
  record Behaviour(EventKind kind, String type, List<String> effects) {}

  private record AtNode(NodeId node, Object what) {}

  private record Source(NodeId node, @Nullable NodeId peer, String type, String field) {}

  /** The successive values of one field of a node's state, its facts or the messages to it. */
  private static final class Series {
    private @Nullable Object last;
    private int values;
    private int rises;
    private final List<Long> changes = new ArrayList<>();
    private final List<Long> falls = new ArrayList<>();

    void add(long event, Object value) {
      if (last != null && !last.equals(value)) {
        changes.add(event);
        if (last instanceof Long before && value instanceof Long now) {
          if (now < before) {
            falls.add(event);
          } else {
            rises++;
          }
        }
      }
      last = value;
      values++;
    }
  }

  private final CausalGraph graph;
  private final Map<Source, Series> series = new LinkedHashMap<>();

  // These maps are never iterated.
  private final Map<Long, Behaviour> behaviours = new HashMap<>();
  private final Map<AtNode, Integer> counts = new HashMap<>();
  private final Map<Long, Double> news = new HashMap<>();
  private final Map<Long, Double> regressions = new HashMap<>();

  EventNovelty(CausalGraph graph, Set<NodeId> clients) {
    this.graph = graph;
    for (Handler handler : graph.handlers()) {
      Behaviour behaviour = classify(handler);
      behaviours.put(handler.event(), behaviour);
      Stream.concat(Stream.of(behaviour), outputs(handler))
          .forEach(what -> counts.merge(new AtNode(handler.node(), what), 1, Integer::sum));
      if (handler.isMessageFromOtherThan(clients) && !clients.contains(handler.node())) {
        observe(handler, handler.step().peer(), handler.step().type(), handler.step().content());
        // A number may also fall from one sender to the next, as with a deposed leader.
        observe(handler, null, handler.step().type(), handler.step().content());
      }
      for (Reported fact : handler.facts()) {
        observe(handler, null, fact.fact().getClass().getName(), fact.fact());
      }
      handler.changes().forEach(change -> observe(handler, null, change.field(), change.after()));
    }
    series.forEach((source, each) -> {
      if (source.peer() != null && each.changes.size() * STEADY <= each.values) {
        each.changes.forEach(event -> news.merge(event, share(each.changes.size()), Math::max));
      }
      // A short run has too few values to tell a counter by its rises.
      boolean fellOnce = each.falls.size() == 1 && source.peer() == null && each.rises > 0;
      if (fellOnce || each.falls.size() * RISING <= each.rises) {
        each.falls.forEach(event -> regressions.merge(event, share(each.falls.size()), Math::max));
      }
    });
  }

  private Behaviour classify(Handler handler) {
    Stream<String> sent =
        handler.sent().stream()
            .map(each -> each.type() + (graph.loss(each).isPresent() ? " lost" : ""));
    List<String> effects = Stream.concat(sent, outputs(handler)).distinct().sorted().toList();
    return new Behaviour(handler.step().kind(), handler.step().type(), effects);
  }

  /** Returns the types of a handler's facts, and the fields that it changed. */
  private static Stream<String> outputs(Handler handler) {
    return Stream.concat(
            handler.facts().stream().map(fact -> fact.fact().getClass().getName()),
            handler.changes().stream().map(Change::field))
        .distinct();
  }

  private void observe(
      Handler handler, @Nullable NodeId peer, String type, @Nullable Object content) {
    ContentWalker.walk(
        content,
        (name, part) -> {
          Object value = part instanceof Integer number ? (Object) number.longValue() : part;
          boolean isScalar =
              value instanceof Long
                  || value instanceof Boolean
                  || value instanceof Enum
                  || value instanceof NodeId;
          if (isScalar && !ContentFormatter.isRandom(value)) {
            series
                .computeIfAbsent(
                    new Source(handler.node(), peer, type, name), first -> new Series())
                .add(handler.event(), value);
          }
          return part instanceof Record && !ContentFormatter.isRequestId(part);
        });
  }

  private static double share(int count) {
    return 1 / Math.sqrt(count);
  }

  Behaviour behaviour(Handler handler) {
    return Objects.requireNonNull(behaviours.get(handler.event()));
  }

  /** Returns 1 to 2 if a node behaved like this only once, the more the more events it had. */
  double rarity(Handler handler) {
    return Math.clamp(StrictMath.log10(graph.handlerCount(handler.node())), 1, 2)
        / count(handler, behaviour(handler));
  }

  /** Like {@link #rarity}, for the rarest of a handler's facts and state changes; 0 for none. */
  double outputRarity(Handler handler) {
    return outputs(handler).mapToDouble(what -> share(count(handler, what))).max().orElse(0);
  }

  /** Returns up to 1 if a message has a new value in a field that is usually the same. */
  double news(Handler handler) {
    return news.getOrDefault(handler.event(), 0.0);
  }

  /** Returns up to 1 if a number that usually rises, such as a term or an offset, fell. */
  double regression(Handler handler) {
    return regressions.getOrDefault(handler.event(), 0.0);
  }

  private int count(Handler handler, Object what) {
    return counts.getOrDefault(new AtNode(handler.node(), what), 1);
  }
}
