package dev.faultline.protocols.primarybackup;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Answer;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Request;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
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
 * Asks the server that answered last for a key's group, and all of the group when that one is
 * silent. A group that stays silent is unreachable: it is sent only reads, to see when it is back,
 * and its operations fail or go to a stand-in.
 */
public final class PrimaryBackupClient
    implements Client<PrimaryBackupMessage, KvOperation, KvResult> {
  /** The number of a request whose result nobody wants. */
  private static final long PROBE = 0;

  private final Context<PrimaryBackupMessage> context;
  private final PrimaryBackupConfig config;
  private final Layout layout;
  private final long patienceNanos;
  private final Timer retry;

  /** By group; looked up only. */
  private final Map<Integer, Route> routes = new HashMap<>();

  /** Servers that have answered as stand-ins, and not been silent since; looked up only. */
  private final Set<NodeId> standIns = new HashSet<>();

  private Session session;
  private long number;
  private @Nullable Call open;

  /** What it knows of a group. */
  private static final class Route {
    private List<NodeId> toAsk;
    private long writes;
    private OptionalLong unansweredSince = OptionalLong.empty();

    Route(NodeId primary) {
      toAsk = List.of(primary);
    }
  }

  private static final class Call {
    private final Command command;
    private final Consumer<Outcome<KvResult>> done;

    /** May a server have got it? */
    private boolean sent;

    private @Nullable NodeId standIn;

    Call(Command command, Consumer<Outcome<KvResult>> done) {
      this.command = command;
      this.done = done;
    }
  }

  /** A client at one moment. */
  public record View(long number, boolean waiting) {}

  public PrimaryBackupClient(Context<PrimaryBackupMessage> context, Setup setup) {
    this.context = context;
    config = setup.config();
    layout = setup.layout();
    patienceNanos = config.patience().toNanos();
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
      route = new Route(layout.members(group).getFirst());
      routes.put(group, route);
    }
    return route;
  }

  @Override
  public void invoke(KvOperation operation, Consumer<Outcome<KvResult>> done) {
    if (open != null) {
      standIns.remove(open.standIn);
    }
    int group = layout.home(operation.key());
    Route route = route(group);
    route.writes += operation instanceof KvOperation.Get ? 0 : 1;
    number++;
    open = new Call(new Command(new WriteId(session, group, route.writes), operation), done);
    ask(open);
  }

  private void ask(Call call) {
    int group = call.command.id().group();
    Route route = route(group);
    long since = route.unansweredSince.orElse(context.nanoTime());
    if (context.nanoTime() - since < patienceNanos) {
      call.sent = true;
      route.toAsk.forEach(server -> context.send(server, new Request(number, call.command, false)));
    } else {
      route.toAsk.forEach(server -> probe(server, call, false));
      if (config.whenUnreachable() == PrimaryBackupConfig.Unreachable.DIVERGE) {
        askStandIn(call);
      }
    }
    route.toAsk = layout.members(group);
    route.unansweredSince = OptionalLong.of(since);
    retry.restart(config.clientRetry());
  }

  /** The first in the key's order that is known to answer. If there is none, it looks for some. */
  private void askStandIn(Call call) {
    List<NodeId> order = layout.standIns(call.command.operation().key());
    call.standIn = order.stream().filter(standIns::contains).findFirst().orElse(null);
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
    if (open == null) {
      return;
    }
    if (!open.sent && config.whenUnreachable() == PrimaryBackupConfig.Unreachable.REFUSE) {
      finish(open, new Outcome.Failed<>("its group is unreachable"));
    } else {
      standIns.remove(open.standIn);
      ask(open);
    }
  }

  @Override
  public void receive(NodeId from, PrimaryBackupMessage message) {
    if (!(message instanceof Answer answer) || !answer.session().equals(session)) {
      return;
    }
    if (answer.standIn()) {
      standIns.add(from);
    } else {
      Route route = route(layout.groupOf(from));
      route.toAsk = List.of(from);
      route.unansweredSince = OptionalLong.empty();
    }
    if (open == null) {
      return;
    }
    boolean reachable = route(open.command.id().group()).unansweredSince.isEmpty();
    if (answer.number() == number) {
      finish(open, new Outcome.Ok<>(answer.result()));
    } else if (answer.standIn() ? open.standIn == null : (reachable && !open.sent)) {
      ask(open);
    }
  }

  private void finish(Call call, Outcome<KvResult> outcome) {
    open = null;
    retry.cancel();
    call.done.accept(outcome);
  }

  @Override
  public View view() {
    return new View(number, open != null);
  }
}
