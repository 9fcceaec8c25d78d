package dev.faultline.protocols.choreography;

import dev.faultline.protocols.business.Books;
import dev.faultline.protocols.business.Books.Entry;
import dev.faultline.protocols.business.Plan;
import dev.faultline.protocols.choreography.Change.Wish;
import dev.faultline.protocols.kit.ReplyCache;
import dev.faultline.protocols.transactions.commitment.Txid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.SortedMap;
import java.util.TreeMap;

/** What the server of a service knows: the sum of the changes that it wrote down. */
final class Memory {
  private final Plan plan;
  private final Books books;
  private final SortedMap<Txid, Course> courses = new TreeMap<>();

  /** All orders before this one are over and forgotten. */
  private Txid oldest = new Txid(1, 1);

  /** What the broker may not have yet. */
  private final SequencedSet<Event> outbox = new LinkedHashSet<>();

  /** Who wants each order. */
  private final SortedMap<Txid, Wish> wishes = new TreeMap<>();

  private final ReplyCache<Wish> replies = new ReplyCache<>();
  private long count;

  /**
   * @param opening what there is of everything at first
   */
  Memory(Plan plan, long opening) {
    this.plan = plan;
    this.books = new Books(opening);
  }

  void take(Change change) {
    switch (change) {
      case Change.Heard(Event event) -> course(event.id()).add(event);
      case Change.Entered(Entry line) -> books.enter(line);
      case Change.Accepted(Txid id, Wish wish) -> {
        count = id.number();
        wishes.put(id, wish);
        replies.complete(wish.id(), wish);
      }
      case Change.Answered(Wish wish) -> replies.complete(wish.id(), wish);
      case Change.Told(Event event) -> {
        course(event.id()).add(event);
        outbox.add(event);
      }
      case Change.Published(List<Event> events) -> events.forEach(outbox::remove);
      case Change.Totals totals -> {
        totals.books().forEach(books::apply);
        oldest = totals.oldest();
        count = totals.count();
      }
    }
  }

  /** Returns changes that rebuild this state, including the outbox. */
  List<Change> snapshot() {
    List<Change> changes = new ArrayList<>();
    courses
        .values()
        .forEach(course -> course.events().forEach(event -> changes.add(new Change.Heard(event))));
    outbox.forEach(event -> changes.add(new Change.Told(event)));
    wishes.forEach((id, wish) -> changes.add(new Change.Accepted(id, wish)));
    changes.addAll(replies.snapshot((id, wish) -> new Change.Answered(wish)));
    changes.add(new Change.Totals(books.snapshot(), oldest, count));
    return changes;
  }

  /** Forgets orders that are over, unless others have to hear of them. */
  void forget() {
    Course first = courses.get(oldest);
    while (first != null && first.isOver() && outbox.stream().noneMatch(first::knows)) {
      courses.remove(oldest);
      wishes.remove(oldest);
      oldest = new Txid(oldest.life(), oldest.number() + 1);
      books.allOverBefore(oldest);
      first = courses.get(oldest);
    }
  }

  Books books() {
    return books;
  }

  /** How far an order is. */
  Course course(Txid id) {
    return courses.computeIfAbsent(id, each -> new Course(each, plan));
  }

  /** All that are not forgotten. */
  Collection<Course> courses() {
    return courses.values();
  }

  /** Has it heard of an event, or forgotten its order? */
  boolean knows(Event event) {
    return event.id().compareTo(oldest) < 0 || course(event.id()).knows(event);
  }

  Collection<Event> outbox() {
    return outbox;
  }

  /**
   * The number of the next order. It is used again if a crash loses the order, of which nobody has
   * heard then.
   */
  Txid next() {
    return new Txid(oldest.life(), count + 1);
  }

  /** Orders that clients wait for, or did. */
  Collection<Txid> wanted() {
    return wishes.keySet();
  }

  /** The wish that is an order now; empty when its client has been told something. */
  Optional<Wish> wish(Txid id) {
    return Optional.ofNullable(wishes.get(id))
        .filter(wish -> replies.reply(wish.id()).equals(Optional.of(wish)));
  }

  ReplyCache<Wish> replies() {
    return replies;
  }
}
