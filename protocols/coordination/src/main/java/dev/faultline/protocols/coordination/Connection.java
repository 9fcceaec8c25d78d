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
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A client's connection to the coordination service. Calls execute in order and exactly once, with
 * unlimited retries. The first call opens a session; after an expiry, the next call opens another.
 *
 * <p>Watch notifications and responses are delivered in the order in which the service produced
 * them (ZooKeeper's guide, "Watches"). Notifications therefore wait while a call is pending.
 */
public final class Connection implements Node<CoordinationMessage> {
  private static final long NO_SESSION = 0;

  private final Context<CoordinationMessage> context;
  private final CoordinationRules rules;
  private final LogClient<LogMessage, TreeCommand, TreeAnswer> calls;
  private final LogClient<LogMessage, TreeCommand, TreeAnswer> heartbeats;
  private final SessionKeepAlive heartbeat;
  private final Deque<Pending> queue = new ArrayDeque<>();

  /** For each ephemeral entry, the callback to run if the session expires. */
  private final Map<EntryPath, Runnable> expiryCallbacks = new LinkedHashMap<>();

  private long session = NO_SESSION;
  private ClientWatches watches;

  /** Whether a response is pending or being delivered. */
  private boolean busy;

  /** Whether the service has reported that the session expired. */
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
    heartbeats = log.client(context.embed("heartbeat", OfLog::new), TreeAnswer.class);
    watches = new ClientWatches(context, rules, NO_SESSION);
    heartbeat =
        new SessionKeepAlive(
            context, heartbeats, interval, () -> watches.delivered(), this::onHeartbeatResponse);
  }

  /** Names the errors of calls, but not of heartbeats, in these labels from now on. */
  public void reportErrorsTo(OperationLabels labels) {
    calls.reportErrorsTo(labels);
  }

  public void call(Request request, Consumer<Response> then) {
    queue.add(new Pending(request, then));
    sendNext();
  }

  /**
   * Reads an entry or its children, and sets a watch atomically.
   *
   * @param changed runs once, when the watch fires or the session expires. It replaces the callback
   *     of an earlier call for the same watch
   */
  public void watch(Watch watch, Consumer<Response> then, Runnable changed) {
    call(
        new Look(watch, true),
        response -> {
          watches.add(watch, changed);
          then.accept(response);
        });
  }

  /**
   * Finds an entry's preceding sibling. If there is one, {@code changed} runs once: when the
   * sibling changes or the session expires.
   */
  public void findAhead(EntryPath entry, Consumer<Standing> then, Runnable changed) {
    call(
        new FindAhead(entry),
        response -> {
          Standing standing = (Standing) response;
          standing.ahead().ifPresent(ahead -> watches.add(Watch.entry(ahead), changed));
          then.accept(standing);
        });
  }

  /**
   * Creates an ephemeral, sequential entry that contains the name of this node.
   *
   * @param directory a path below {@link EntryPath#RECIPES}, where creation cannot fail
   * @param lost runs if the client learns of the session's expiry before {@link #leave}
   */
  public void enter(EntryPath directory, Consumer<Made> then, Runnable lost) {
    call(
        new Create(directory.child("n"), context.self().name(), true, true),
        response -> {
          Made made = (Made) response;
          expiryCallbacks.put(made.path(), lost);
          then.accept(made);
        });
  }

  /** Deletes an entry that {@link #enter} created, if it still exists. */
  public void leave(EntryPath entry, Runnable then) {
    expiryCallbacks.remove(entry);
    call(new Delete(entry), response -> then.run());
  }

  /** Returns whether a request that was sent within the given time has renewed the session. */
  public boolean isRenewedWithin(Duration time) {
    return heartbeat.isRenewedWithin(time);
  }

  private void sendNext() {
    if (busy || queue.isEmpty()) {
      return;
    }
    busy = true;
    long sentAt = context.nanoTime();
    TreeCommand command =
        session == NO_SESSION
            ? new Open(context.self())
            : new Call(session, watches.delivered(), queue.element().request());
    calls.invoke(
        command, outcome -> onResponse(((Outcome.Ok<TreeAnswer>) outcome).result(), sentAt));
  }

  private void onResponse(TreeAnswer answer, long sentAt) {
    switch (answer) {
      case Opened(long opened) -> {
        session = opened;
        watches = new ClientWatches(context, rules, opened);
        heartbeat.begin(opened, sentAt);
      }
      case Served(News news, Response response) -> {
        watches.catchUp(news);
        queue.remove().then().accept(response);
      }
      case Expired ended -> expired = true;
      default -> throw new IllegalStateException("expected the reply to a call, got: " + answer);
    }
    deliverAndContinue();
  }

  private void onHeartbeatResponse(TreeAnswer answer) {
    expired |= answer instanceof Expired;
    if (answer instanceof Renewed(News news)) {
      news.notices().forEach(watches::receive);
    }
    if (!busy) {
      busy = true;
      if (answer instanceof Renewed(News news)) {
        watches.catchUp(news);
      }
      deliverAndContinue();
    }
  }

  /** Delivers the notifications and session expiry held back by a call, then sends the next one. */
  private void deliverAndContinue() {
    watches.deliverUpTo(Long.MAX_VALUE);
    if (expired) {
      onSessionExpired();
    }
    busy = false;
    sendNext();
  }

  private void onSessionExpired() {
    context.report(new SessionLost(session));
    expired = false;
    session = NO_SESSION;
    heartbeat.end();
    List<Runnable> callbacks = List.copyOf(expiryCallbacks.values());
    expiryCallbacks.clear();
    callbacks.forEach(Runnable::run);
    watches.wakeAll();
    watches = new ClientWatches(context, rules, NO_SESSION);
  }

  @Override
  public void start() {
    calls.start();
    heartbeats.start();
  }

  @Override
  public void receive(NodeId from, CoordinationMessage message) {
    switch (message) {
      case OfLog(LogMessage content) -> {
        calls.receive(from, content);
        heartbeats.receive(from, content);
      }
      case Notify notify -> receive(notify);
    }
  }

  private void receive(Notify notify) {
    if (notify.session() == session) {
      watches.receive(notify.notice());
      if (!busy) {
        busy = true;
        deliverAndContinue();
      }
    }
  }

  /** For display: session id or 0, unfinished calls, delivered notifications, presumed leader. */
  private record View(long session, int calls, long notices, NodeId server) {}

  @Override
  public Record view() {
    return new View(session, queue.size(), watches.delivered(), calls.view().server());
  }
}
