package dev.faultline.campaign.run;

import dev.faultline.check.FactObserver;
import dev.faultline.check.Sometimes;
import dev.faultline.trace.Fact;
import dev.faultline.values.ClassTable;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apiguardian.api.API;

/** Counts the facts of a run by kind, and notes what sometimes happens. */
@API(status = API.Status.STABLE)
public final class Census implements FactObserver {
  private final List<Kind> kinds = new ArrayList<>();
  private final ClassTable<Kind> byClass = new ClassTable<>(this::newKind);
  private final List<Watched> watched;

  /** A kind of fact. */
  private static final class Kind {
    private final String name;

    /** Who wants to see it, and has not seen enough. */
    private final List<Watched> watched;

    private long count;

    Kind(String name, List<Watched> watched) {
      this.name = name;
      this.watched = watched;
    }
  }

  /** Something that should happen sometimes. */
  private static final class Watched {
    private final Sometimes sometimes;
    private boolean happened;

    Watched(Sometimes sometimes) {
      this.sometimes = sometimes;
    }

    boolean wants(Class<?> kind) {
      return !happened
          && sometimes.observes().stream().anyMatch(wanted -> wanted.isAssignableFrom(kind));
    }

    boolean isDoneWith(Fact fact, NodeId node) {
      happened = happened || sometimes.happens(fact, node);
      return happened;
    }
  }

  /**
   * Something that should happen sometimes, and whether it did in this run.
   *
   * @param required does a campaign without it prove nothing?
   */
  public record Sign(String name, boolean required, boolean happened) {}

  /**
   * @param sometimes what to look for; fresh objects
   */
  public Census(List<Sometimes> sometimes) {
    watched = sometimes.stream().map(Watched::new).toList();
  }

  @Override
  public void on(Fact fact, NodeId node, long time, long event) {
    Kind kind = byClass.get(fact.getClass());
    kind.count++;
    for (int i = kind.watched.size() - 1; i >= 0; i--) {
      if (kind.watched.get(i).isDoneWith(fact, node)) {
        kind.watched.remove(i);
      }
    }
  }

  private Kind newKind(Class<?> type) {
    List<Watched> wanting = watched.stream().filter(each -> each.wants(type)).toList();
    Kind kind = new Kind(type.getSimpleName(), new ArrayList<>(wanting));
    kinds.add(kind);
    return kind;
  }

  /** How often each kind of fact was reported, by the simple name of its class. */
  public SortedMap<String, Long> facts() {
    SortedMap<String, Long> sorted = new TreeMap<>();
    kinds.forEach(kind -> sorted.merge(kind.name, kind.count, Long::sum));
    return Collections.unmodifiableSortedMap(sorted);
  }

  /** What should happen sometimes, in the order of the protocol. */
  public List<Sign> signs() {
    return watched.stream()
        .map(each -> new Sign(each.sometimes.name(), each.sometimes.required(), each.happened))
        .toList();
  }
}
