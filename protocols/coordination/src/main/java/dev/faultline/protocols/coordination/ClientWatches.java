package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.SawRevision;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The client side of one session's watches: their callbacks and the received notifications. */
final class ClientWatches {
  private final Context<?> context;
  private final CoordinationRules rules;
  private final long session;
  private final Map<Watch, Runnable> callbacks = new LinkedHashMap<>();

  /** The notifications that were received and not yet delivered, by number. */
  private final NavigableMap<Long, Notice> inbox = new TreeMap<>();

  private long delivered;

  ClientWatches(Context<?> context, CoordinationRules rules, long session) {
    this.context = context;
    this.rules = rules;
    this.session = session;
  }

  /** Returns the number of the last delivered notification. */
  long delivered() {
    return delivered;
  }

  /** Registers the callback of a watch, replacing any earlier callback for the same watch. */
  void add(Watch watch, Runnable changed) {
    callbacks.put(watch, changed);
  }

  /** Buffers a notification, which may be a duplicate or out of order. */
  void receive(Notice notice) {
    if (notice.number() > delivered) {
      inbox.put(notice.number(), notice);
    }
  }

  /** Delivers the notifications that the application must see before a response. */
  void catchUp(TreeAnswer.News news) {
    news.notices().forEach(this::receive);
    deliverUpTo(news.revision());
    if (!callbacks.isEmpty()) {
      context.report(new SawRevision(session, news.revision()));
    }
  }

  /** Delivers the buffered notifications in order, up to a revision. */
  void deliverUpTo(long revision) {
    while (!inbox.isEmpty() && isDeliverable(inbox.firstEntry().getValue(), revision)) {
      Notice notice = inbox.pollFirstEntry().getValue();
      delivered = notice.number();
      context.report(new Notified(session, notice.watch(), notice.revision()));
      Runnable changed = callbacks.remove(notice.watch());
      if (changed != null) {
        changed.run();
      }
    }
  }

  private boolean isDeliverable(Notice notice, long revision) {
    return notice.revision() <= revision && rules.isNext(notice.number(), delivered);
  }

  /** Runs all callbacks after a session expiry, because changes may now be missed. */
  void wakeAll() {
    callbacks.values().forEach(Runnable::run);
  }
}
