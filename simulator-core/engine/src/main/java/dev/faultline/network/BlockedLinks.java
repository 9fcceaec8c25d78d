package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.values.Hash;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The active link faults: cuts drop messages, and clogs hold messages back until they end. */
final class BlockedLinks {
  /**
   * @param type the only type of message that it holds; null for all
   * @param heldLinks the keys of the links of the held messages; never iterated
   */
  private record Clog(
      LinkFilter links, @Nullable String type, List<Event> held, Set<Long> heldLinks) {
    Clog(LinkFilter links, @Nullable String type) {
      this(links, type, new ArrayList<>(), new HashSet<>());
    }

    boolean blocks(Endpoint from, Endpoint to) {
      return type == null && links.covers(from, to);
    }

    boolean holds(Event message, Endpoint from, Endpoint to) {
      return links.covers(from, to)
          && (type == null
              || (message.subject != null
                  && type.equals(NamedMessage.typeNameOf(message.subject))));
    }
  }

  private record Ended(LinkFilter links, long time) {}

  private final Engine engine;
  private final List<Ended> ended = new ArrayList<>();
  private final List<LinkFilter> cuts = new ArrayList<>();
  private final List<Clog> clogs = new ArrayList<>();

  BlockedLinks(Engine engine) {
    this.engine = engine;
  }

  void cut(LinkFilter links) {
    cuts.add(links);
  }

  void heal(LinkFilter links) {
    if (cuts.remove(links)) {
      ended.add(new Ended(links, engine.now()));
    }
  }

  void clog(LinkFilter links) {
    clogs.add(new Clog(links, null));
  }

  /** Clogs links for one type of message; the result tells whether it has held one. */
  BooleanSupplier clog(LinkFilter links, String type) {
    Clog clog = new Clog(links, type);
    clogs.add(clog);
    return () -> !clog.held().isEmpty();
  }

  /** Ends the clog that was started with this filter, and returns whether there was one. */
  boolean unclog(LinkFilter links) {
    for (int i = 0; i < clogs.size(); i++) {
      if (clogs.get(i).links() == links) {
        Clog clog = clogs.remove(i);
        if (clog.type() == null) {
          ended.add(new Ended(links, engine.now()));
        }
        release(clog);
        return true;
      }
    }
    return false;
  }

  /** Restricts all current cuts and clogs to these links and makes them permanent. */
  void narrowTo(LinkFilter links) {
    blocking().forEach(each -> ended.add(new Ended(each, engine.now())));
    cuts.replaceAll(cut -> (a, b) -> cut.covers(a, b) && links.covers(a, b));
    clogs.forEach(this::release);
    clogs.replaceAll(
        clog -> new Clog((a, b) -> clog.links().covers(a, b) && links.covers(a, b), clog.type()));
  }

  /** Redelivers a clog's messages; those whose link is still clogged are held again on arrival. */
  private void release(Clog clog) {
    for (Event event : clog.held()) {
      engine.reschedule(event, engine.now(), engine.nextSequenceBeforeFaults());
    }
  }

  boolean isEmpty() {
    return cuts.isEmpty() && clogs.isEmpty();
  }

  boolean isCut(Endpoint from, Endpoint to) {
    for (int i = 0; i < cuts.size(); i++) {
      if (cuts.get(i).covers(from, to)) {
        return true;
      }
    }
    return false;
  }

  boolean isOpen(Endpoint from, Endpoint to) {
    return !isCut(from, to)
        && (clogs.isEmpty() || clogs.stream().noneMatch(clog -> clog.blocks(from, to)));
  }

  /** Returns whether a link is not open, or was not at some moment since a time. */
  boolean wasBlocked(Endpoint from, Endpoint to, long since) {
    return Stream.concat(
            blocking(), ended.stream().filter(each -> each.time() >= since).map(Ended::links))
        .anyMatch(links -> links.includes(from, to));
  }

  private Stream<LinkFilter> blocking() {
    return Stream.concat(
        cuts.stream(), clogs.stream().filter(clog -> clog.type() == null).map(Clog::links));
  }

  /** Holds a message in the first clog that covers its link, and returns whether there is one. */
  boolean hold(Event message, Endpoint from, Endpoint to, boolean isFifo) {
    if (clogs.isEmpty()) {
      return false;
    }
    long link = Hash.combine(from.key(), to.key());
    Clog holder = isFifo ? holderOfFifoLink(link) : null;
    for (int i = 0; holder == null && i < clogs.size(); i++) {
      holder = clogs.get(i).holds(message, from, to) ? clogs.get(i) : null;
    }
    if (holder == null) {
      return false;
    }
    holder.held().add(message);
    holder.heldLinks().add(link);
    message.keep();
    return true;
  }

  /** Clogs of single types would split a link's messages among them, and so reorder them. */
  private @Nullable Clog holderOfFifoLink(long link) {
    Clog holder = null;
    boolean hasTypes = false;
    for (Clog clog : clogs) {
      hasTypes |= clog.type() != null;
      holder = holder == null && clog.heldLinks().contains(link) ? clog : holder;
    }
    return hasTypes ? holder : null;
  }

  List<Event> heldMessages() {
    return clogs.stream().flatMap(clog -> clog.held().stream()).toList();
  }
}
