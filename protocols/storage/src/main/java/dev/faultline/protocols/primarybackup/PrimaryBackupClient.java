package dev.faultline.protocols.primarybackup;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Answer;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Request;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.NodeId;
import dev.faultline.workload.Client;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client that sends each request to the server that last responded for the key's group, and to
 * the whole group after a timeout. A group that stays unresponsive counts as unreachable: it only
 * gets probes, and its operations fail or go to a fallback server (hinted handoff).
 */
public final class PrimaryBackupClient
    implements Client<PrimaryBackupMessage, KvOperation, KvResult> {
  /** The request number of a probe, a read whose result is ignored. */
  private static final long PROBE = 0;

  private final Context<PrimaryBackupMessage> context;
  private final PrimaryBackupConfig config;
  private final Layout layout;
  private final long unreachableAfterNanos;
  private final Timer retry;

  /** The route to each group; never iterated. */
  private final Map<Integer, Route> routes = new HashMap<>();

  /** The fallback servers that have responded and not timed out since; never iterated. */
  private final Set<NodeId> fallbacks = new HashSet<>();

  private Session session;
  private long number;
  private @Nullable Call pending;

  private static final class Route {
    private final MetricSubject subject;
    private List<NodeId> targets;
    private long writes;
    private OptionalLong unansweredSince = OptionalLong.empty();

    Route(int group, NodeId primary) {
      subject = MetricSubject.of("group", Integer.toString(group));
      targets = List.of(primary);
    }
  }

  private static final class Call {
    private final Command command;
    private final OperationLabels labels;
    private final Consumer<Outcome<KvResult>> done;

    /** Whether any server may have received the request. */
    private boolean sent;

    private @Nullable NodeId standIn;

    Call(Command command, OperationLabels labels, Consumer<Outcome<KvResult>> done) {
      this.labels = labels;
      this.command = command;
      this.done = done;
    }
  }

  public record View(long number, boolean waiting) {}

  public PrimaryBackupClient(Context<PrimaryBackupMessage> context, Setup setup) {
    this.context = context;
    config = setup.config();
    layout = setup.layout();
    unreachableAfterNanos = config.promotionTimeout().toNanos();
    retry = context.timer("retry", this::retry);
    session = new Session(context.self(), 0);
  }

  @Override
  public void start() {
    session = new Session(context.self(), context.random().nextLong());
  }

  private Route route(int group) {
    Route route = routes.get(group);
    if (route == null) {
      route = new Route(group, layout.members(group).getFirst());
      routes.put(group, route);
    }
    return route;
  }

  @Override
  public void invoke(KvOperation operation, Consumer<Outcome<KvResult>> done) {
    invoke(operation, Long.MAX_VALUE, new OperationLabels(), done);
  }

  @Override
  public void invoke(
      KvOperation operation,
      long timeoutNanos,
      OperationLabels labels,
      Consumer<Outcome<KvResult>> done) {
    if (pending != null) {
      fallbacks.remove(pending.standIn);
    }
    int group = layout.groupOfKey(operation.key());
    Route route = route(group);
    if (config.groups() > 1) {
      labels.subject(route.subject);
    }
    route.writes += operation instanceof KvOperation.Get ? 0 : 1;
    number++;
    pending =
        new Call(new Command(new WriteId(session, group, route.writes), operation), labels, done);
    if (config.whenUnreachable() == PrimaryBackupConfig.Unreachable.DIVERGE
        && !pending.command.isRead()) {
      context.report(new WriteOrderFact.Issued(pending.command.id()));
    }
    send(pending);
  }

  private void send(Call call) {
    int group = call.command.id().group();
    Route route = route(group);
    long since = route.unansweredSince.orElse(context.nanoTime());
    if (context.nanoTime() - since < unreachableAfterNanos) {
      call.sent = true;
      route.targets.forEach(
          server -> context.send(server, new Request(number, call.command, false)));
    } else {
      route.targets.forEach(server -> probe(server, call, false));
      if (config.whenUnreachable() == PrimaryBackupConfig.Unreachable.DIVERGE) {
        sendToFallback(call);
      }
    }
    route.targets = layout.members(group);
    route.unansweredSince = OptionalLong.of(since);
    retry.restart(config.clientRetry());
  }

  /** Sends to the key's first responsive fallback server, or probes all if none is known. */
  private void sendToFallback(Call call) {
    List<NodeId> order = layout.standIns(call.command.operation().key());
    call.standIn = order.stream().filter(fallbacks::contains).findFirst().orElse(null);
    if (call.standIn == null) {
      order.forEach(server -> probe(server, call, true));
    } else {
      call.sent = true;
      context.send(call.standIn, new Request(number, call.command, true));
    }
  }

  private void probe(NodeId server, Call call, boolean standIn) {
    Command read =
        new Command(call.command.id(), new KvOperation.Get(call.command.operation().key()));
    context.send(server, new Request(PROBE, read, standIn));
  }

  private void retry() {
    // Probes differ from the request, so the simulator would not discard them.
    if (pending == null || pending.labels.hasTimedOut()) {
      return;
    }
    if (!pending.sent && config.whenUnreachable() == PrimaryBackupConfig.Unreachable.REFUSE) {
      finish(pending, new Outcome.Failed<>("its group is unreachable"));
    } else {
      fallbacks.remove(pending.standIn);
      send(pending);
    }
  }

  @Override
  public void receive(NodeId from, PrimaryBackupMessage message) {
    if (!(message instanceof Answer answer) || !answer.session().equals(session)) {
      return;
    }
    if (answer.standIn()) {
      fallbacks.add(from);
    } else {
      Route route = route(layout.groupOf(from));
      route.targets = List.of(from);
      route.unansweredSince = OptionalLong.empty();
    }
    if (pending == null) {
      return;
    }
    boolean reachable = route(pending.command.id().group()).unansweredSince.isEmpty();
    if (answer.number() == number) {
      finish(pending, new Outcome.Ok<>(answer.result()));
    } else if (answer.standIn() ? pending.standIn == null : (reachable && !pending.sent)) {
      send(pending);
    }
  }

  private void finish(Call call, Outcome<KvResult> outcome) {
    pending = null;
    retry.cancel();
    call.done.accept(outcome);
  }

  @Override
  public View view() {
    return new View(number, pending != null);
  }
}
