package dev.faultline.protocols.coordination;

import dev.faultline.node.Context;
import dev.faultline.protocols.coordination.CoordinationFact.Notified;
import dev.faultline.protocols.coordination.CoordinationFact.SawRevision;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The watches of one session at its client: who waits for what, and the notices that have come. */
final class Watchers {
  private final Context<?> context;
  private final CoordinationRules rules;
  private final long session;
  private final Map<Watch, Runnable> waiting = new LinkedHashMap<>();

  /** What has come and is not handed on yet, by number. */
  private final NavigableMap<Long, Notice> inbox = new TreeMap<>();

  private long delivered;

  Watchers(Context<?> context, CoordinationRules rules, long session) {
    this.context = context;
    this.rules = rules;
    this.session = session;
  }

  /** The number of the last notice that was handed on. */
  long delivered() {
    return delivered;
  }

  /** A watch was set; its action takes the place of an earlier one for the same. */
  void add(Watch watch, Runnable changed) {
    waiting.put(watch, changed);
  }

  /** A notice has come, perhaps again, perhaps before an earlier one. */
  void receive(Notice notice) {
    if (notice.number() > delivered) {
      inbox.put(notice.number(), notice);
    }
  }

  /** Hands on what has to be heard before the client sees the tree as of an answer. */
  void catchUp(TreeAnswer.News news) {
    news.notices().forEach(this::receive);
    deliverUpTo(news.revision());
    if (!waiting.isEmpty()) {
      context.report(new SawRevision(session, news.revision()));
    }
  }

  /** Hands on the notices whose turn has come, of changes up to a revision. */
  void deliverUpTo(long revision) {
    while (!inbox.isEmpty() && isDue(inbox.firstEntry().getValue(), revision)) {
      Notice notice = inbox.pollFirstEntry().getValue();
      delivered = notice.number();
      context.report(new Notified(session, notice.watch(), notice.revision()));
      Runnable changed = waiting.remove(notice.watch());
      if (changed != null) {
        changed.run();
      }
    }
  }

  private boolean isDue(Notice notice, long revision) {
    return notice.revision() <= revision && rules.isNext(notice.number(), delivered);
  }

  /** The session has ended: anything may change unheard, so all had better look again. */
  void wakeAll() {
    waiting.values().forEach(Runnable::run);
  }
}
