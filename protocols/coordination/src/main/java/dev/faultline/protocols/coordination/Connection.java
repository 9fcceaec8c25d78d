package dev.faultline.protocols.coordination;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.protocols.coordination.CoordinationFact.SessionLost;
import dev.faultline.protocols.coordination.CoordinationMessage.Notify;
import dev.faultline.protocols.coordination.CoordinationMessage.OfLog;
import dev.faultline.protocols.coordination.Request.Create;
import dev.faultline.protocols.coordination.Request.Delete;
import dev.faultline.protocols.coordination.Request.FindAhead;
import dev.faultline.protocols.coordination.Request.Look;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.Response.Standing;
import dev.faultline.protocols.coordination.TreeAnswer.Expired;
import dev.faultline.protocols.coordination.TreeAnswer.News;
import dev.faultline.protocols.coordination.TreeAnswer.Opened;
import dev.faultline.protocols.coordination.TreeAnswer.Renewed;
import dev.faultline.protocols.coordination.TreeAnswer.Served;
import dev.faultline.protocols.coordination.TreeCommand.Call;
import dev.faultline.protocols.coordination.TreeCommand.Open;
import dev.faultline.protocols.logs.InnerLog;
import dev.faultline.protocols.logs.LogMessage;
import dev.faultline.protocols.replicated.LogClient;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A client's way to the coordination service. Calls are carried out once each, one after the other,
 * however long it takes. The first opens a session, and one that finds it ended opens the next.
 *
 * <p>Notices and answers are handed on in the order in which the service came to them (ZooKeeper's
 * guide, "Watches"). So while a call is open, notices wait for its answer to tell where they stand.
 */
public final class Connection implements Node<CoordinationMessage> {
  private static final long NO_SESSION = 0;

  private final Context<CoordinationMessage> context;
  private final CoordinationRules rules;
  private final LogClient<LogMessage, TreeCommand, TreeAnswer> calls;
  private final LogClient<LogMessage, TreeCommand, TreeAnswer> beats;
  private final Heartbeat heartbeat;
  private final Deque<Pending> queue = new ArrayDeque<>();

  /** Who has to hear that an ephemeral entry went with the session. */
  private final Map<EntryPath, Runnable> owners = new LinkedHashMap<>();

  private long session = NO_SESSION;
  private Watchers watchers;

  /** Is an answer awaited, or being handed on? */
  private boolean busy;

  /** Has the service said that the session has ended? */
  private boolean expired;

  private record Pending(Request request, Consumer<Response> then) {}

  Connection(
      Context<CoordinationMessage> context,
      InnerLog log,
      Duration interval,
      CoordinationRules rules) {
    this.context = context;
    this.rules = rules;
    calls = log.client(context.embed(OfLog::new), TreeAnswer.class);
    beats = log.client(context.embed("heartbeat", OfLog::new), TreeAnswer.class);
    watchers = new Watchers(context, rules, NO_SESSION);
    heartbeat = new Heartbeat(context, beats, interval, () -> watchers.delivered(), this::heard);
  }

  /** Asks for something that sets no watch. */
  public void call(Request request, Consumer<Response> then) {
    queue.add(new Pending(request, then));
    askNext();
  }

  /**
   * Reads and watches in one step.
   *
   * @param changed runs once: when the watch fires, or the session has ended. It takes the place of
   *     what an earlier call for the same watch would have run
   */
  public void watch(Watch watch, Consumer<Response> then, Runnable changed) {
    call(
        new Look(watch, true),
        response -> {
          watchers.add(watch, changed);
          then.accept(response);
        });
  }

  /**
   * Finds out where an entry stands among its siblings.
   *
   * @param changed runs once if one is ahead: when that changes, or the session has ended
   */
  public void findAhead(EntryPath entry, Consumer<Standing> then, Runnable changed) {
    call(
        new FindAhead(entry),
        response -> {
          Standing standing = (Standing) response;
          standing.ahead().ifPresent(ahead -> watchers.add(Watch.entry(ahead), changed));
          then.accept(standing);
        });
  }

  /**
   * Makes an ephemeral, sequential entry with the name of this node in it. What an earlier life
   * left is not in its way.
   *
   * @param directory below {@link EntryPath#RECIPES}, where nothing keeps it from being made
   * @param lost runs if the client learns that the session has ended before it leaves
   */
  public void enter(EntryPath directory, Consumer<Made> then, Runnable lost) {
    call(
        new Create(directory.child("n"), context.self().name(), true, true),
        response -> {
          Made made = (Made) response;
          owners.put(made.path(), lost);
          then.accept(made);
        });
  }

  /** Deletes what {@link #enter} made, if it is still there. */
  public void leave(EntryPath entry, Runnable then) {
    owners.remove(entry);
    call(new Delete(entry), response -> then.run());
  }

  /** Has a leader renewed the session in answer to something sent less than so long ago? */
  public boolean isRenewedWithin(Duration time) {
    return heartbeat.isRenewedWithin(time);
  }

  private void askNext() {
    if (busy || queue.isEmpty()) {
      return;
    }
    busy = true;
    long askedAt = context.nanoTime();
    TreeCommand command =
        session == NO_SESSION
            ? new Open(context.self())
            : new Call(session, watchers.delivered(), queue.element().request());
    calls.invoke(
        command, outcome -> answered(((Outcome.Ok<TreeAnswer>) outcome).result(), askedAt));
  }

  private void answered(TreeAnswer answer, long askedAt) {
    switch (answer) {
      case Opened(long opened) -> {
        session = opened;
        watchers = new Watchers(context, rules, opened);
        heartbeat.begin(opened, askedAt);
      }
      case Served(News news, Response response) -> {
        watchers.catchUp(news);
        queue.remove().then().accept(response);
      }
      case Expired ended -> expired = true;
      default -> throw new IllegalStateException("no answer to a call: " + answer);
    }
    settle();
  }

  /** A heartbeat was answered. */
  private void heard(TreeAnswer answer) {
    expired |= answer instanceof Expired;
    if (answer instanceof Renewed(News news)) {
      news.notices().forEach(watchers::receive);
    }
    if (!busy) {
      busy = true;
      if (answer instanceof Renewed(News news)) {
        watchers.catchUp(news);
      }
      settle();
    }
  }

  /** No call is open: hands on all that has waited for that, and goes on with the next. */
  private void settle() {
    watchers.deliverUpTo(Long.MAX_VALUE);
    if (expired) {
      loseSession();
    }
    busy = false;
    askNext();
  }

  private void loseSession() {
    context.report(new SessionLost(session));
    expired = false;
    session = NO_SESSION;
    heartbeat.end();
    List<Runnable> bereft = List.copyOf(owners.values());
    owners.clear();
    bereft.forEach(Runnable::run);
    watchers.wakeAll();
    watchers = new Watchers(context, rules, NO_SESSION);
  }

  @Override
  public void start() {
    calls.start();
    beats.start();
  }

  @Override
  public void receive(NodeId from, CoordinationMessage message) {
    switch (message) {
      case OfLog(LogMessage content) -> {
        calls.receive(from, content);
        beats.receive(from, content);
      }
      case Notify notify -> receive(notify);
    }
  }

  private void receive(Notify notify) {
    if (notify.session() == session) {
      watchers.receive(notify.notice());
      if (!busy) {
        busy = true;
        settle();
      }
    }
  }

  /**
   * @param session 0 while it has none
   * @param calls how many are open or wait
   * @param notices how many of this session were handed on
   * @param server whom it takes for the leader
   */
  private record View(long session, int calls, long notices, NodeId server) {}

  @Override
  public Record view() {
    return new View(session, queue.size(), watchers.delivered(), calls.view().server());
  }
}
