package com.example.vr;

import com.example.vr.Message.Commit;
import com.example.vr.Message.DoViewChange;
import com.example.vr.Message.GetState;
import com.example.vr.Message.NewState;
import com.example.vr.Message.Prepare;
import com.example.vr.Message.PrepareOk;
import com.example.vr.Message.Recover;
import com.example.vr.Message.RecoveryResponse;
import com.example.vr.Message.Redirect;
import com.example.vr.Message.Reply;
import com.example.vr.Message.Request;
import com.example.vr.Message.StartView;
import com.example.vr.Message.StartViewChange;
import dev.faultline.node.Context;
import dev.faultline.node.Node;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.trace.Fact;
import dev.faultline.trace.Following;
import dev.faultline.trace.Leadership;
import dev.faultline.values.NodeId;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** One replica. Section numbers refer to "Viewstamped Replication Revisited". */
final class Replica implements Node<Message> {
  enum Status {
    NORMAL,
    VIEW_CHANGE,
    RECOVERING
  }

  record State(Status status, long view, int op, int commit) {}

  record BecamePrimary(long term) implements Leadership {}

  record LeftView(long view) implements Following {}

  record Recovered(long view) implements Fact {}

  private final Context<Message> context;
  private final List<NodeId> replicas;
  private final int quorum;
  private final VrConfig config;
  private final VrRules rules;
  private final Storage storage;
  private final Store store = new Store();
  private final Timer heartbeat;
  private final Timer viewChangeTimeout;
  private int commit;

  // These belong to one view.
  private final Map<NodeId, Integer> acknowledged = new TreeMap<>();
  private final Map<Session, Long> inProgress = new LinkedHashMap<>();
  private final Map<RequestId, NodeId> waiting = new LinkedHashMap<>();
  private final Set<NodeId> changingView = new TreeSet<>();
  private final Map<NodeId, DoViewChange> votes = new TreeMap<>();

  private final Map<NodeId, RecoveryResponse> responses = new TreeMap<>();
  private long nonce;

  Replica(Context<Message> context, List<NodeId> replicas, VrConfig config, VrRules rules) {
    this.context = context;
    this.replicas = replicas;
    this.quorum = replicas.size() / 2 + 1;
    this.config = config;
    this.rules = rules;
    this.storage = new Storage(context.disk());
    this.heartbeat = context.timer("heartbeat", this::onHeartbeat);
    this.viewChangeTimeout =
        context.timer("view change", () -> startViewChange(storage.view() + 1));
  }

  @Override
  public void start() {
    storage.load();
    if (status() == Status.RECOVERING) {
      nonce = context.random().nextLong();
    } else if (isPrimary()) {
      lead();
    } else {
      viewChangeTimeout.restart(config.viewChangeTimeout());
    }
    onHeartbeat();
  }

  @Override
  public void receive(NodeId from, Message message) {
    // A recovering replica has forgotten its promises, so it must not be part of any quorum.
    if (status() == Status.RECOVERING && !(message instanceof RecoveryResponse)) {
      return;
    }
    switch (message) {
      case Request m -> onRequest(from, m);
      case Prepare m -> onPrepare(m);
      case PrepareOk m -> onPrepareOk(from, m);
      case Commit m -> onCommit(m);
      case StartViewChange m -> onStartViewChange(from, m);
      case DoViewChange m -> onDoViewChange(from, m);
      case StartView m -> onStartView(m);
      case GetState m -> onGetState(from, m);
      case NewState m -> onNewState(m);
      case Recover m -> onRecover(from, m);
      case RecoveryResponse m -> onRecoveryResponse(from, m);
      case Reply m -> throw new IllegalArgumentException("only clients get " + m);
      case Redirect m -> throw new IllegalArgumentException("only clients get " + m);
    }
  }

  @Override
  public State view() {
    return new State(status(), storage.view(), storage.op(), commit);
  }

  private void onHeartbeat() {
    heartbeat.restart(config.heartbeat());
    if (status() == Status.RECOVERING) {
      broadcast(new Recover(nonce));
    } else if (status() == Status.VIEW_CHANGE) {
      announceViewChange();
    } else if (isPrimary()) {
      broadcast(new Commit(storage.view(), storage.op(), commit));
    }
  }

  // Normal operation (§4.1).

  private void onRequest(NodeId client, Request request) {
    RequestId id = request.id();
    if (!isPrimary()) {
      context.send(
          client,
          new Redirect(id, status() == Status.NORMAL ? Optional.of(primary()) : Optional.empty()));
      return;
    }
    Optional<Reply> reply = store.replySince(id);
    if (reply.isPresent()) {
      reply.filter(last -> last.id().equals(id)).ifPresent(last -> context.send(client, last));
      return;
    }
    waiting.put(id, client);
    if (id.number() <= inProgress.getOrDefault(id.session(), Long.MIN_VALUE)) {
      return;
    }
    inProgress.put(id.session(), id.number());
    storage.write(new Storage.Appended(request));
    Prepare prepare = new Prepare(storage.view(), storage.op(), request, commit);
    if (rules.syncsBeforePrepare()) {
      broadcast(prepare);
    } else {
      sendToOthers(prepare);
    }
    acknowledge();
  }

  private void onPrepare(Prepare prepare) {
    if (heardFromPrimary(prepare.view())) {
      if (prepare.op() == storage.op() + 1) {
        storage.write(new Storage.Appended(prepare.request()));
      }
      keepUp(prepare.op(), prepare.commit());
    }
  }

  private void onCommit(Commit message) {
    if (heardFromPrimary(message.view())) {
      keepUp(message.op(), message.commit());
    }
  }

  private void keepUp(int primaryOp, int primaryCommit) {
    if (primaryOp > storage.op()) {
      send(primary(), new GetState(storage.view(), storage.op()));
    }
    acknowledge();
    executeUpTo(primaryCommit);
  }

  private void acknowledge() {
    PrepareOk ok = new PrepareOk(storage.view(), storage.op());
    if (isPrimary()) {
      storage.whenDurable(() -> onPrepareOk(context.self(), ok));
    } else {
      send(primary(), ok);
    }
  }

  private void onPrepareOk(NodeId from, PrepareOk ok) {
    if (isPrimary() && ok.view() == storage.view()) {
      acknowledged.merge(from, ok.op(), Math::max);
      acknowledged.values().stream()
          .sorted(Comparator.reverseOrder())
          .skip(quorum - 1L)
          .findFirst()
          .ifPresent(this::executeUpTo);
    }
  }

  private void executeUpTo(int committed) {
    while (commit < Math.min(committed, storage.op())) {
      Reply reply = store.execute(storage.request(++commit));
      context.report(new Agreement.Executed(commit, reply.id()));
      NodeId client = waiting.remove(reply.id());
      if (client != null) {
        context.send(client, reply);
      }
    }
  }

  // View changes (§4.2).

  private void startViewChange(long view) {
    enter(view);
    announceViewChange();
  }

  private void enter(long view) {
    if (status() == Status.NORMAL) {
      context.report(new LeftView(storage.view()));
    }
    storage.write(new Storage.Entered(view));
    acknowledged.clear();
    inProgress.clear();
    waiting.clear();
    changingView.clear();
    votes.clear();
    viewChangeTimeout.restart(config.viewChangeTimeout());
  }

  private void announceViewChange() {
    broadcast(new StartViewChange(storage.view()));
    changingView.add(context.self());
    voteIfQuorum();
  }

  private void onStartViewChange(NodeId from, StartViewChange message) {
    if (joinViewChange(message.view()) && changingView.add(from)) {
      voteIfQuorum();
    }
  }

  /** Joins the change to a later view, and returns whether that view has yet to start here. */
  private boolean joinViewChange(long view) {
    if (view > storage.view()) {
      startViewChange(view);
    }
    return view == storage.view() && status() == Status.VIEW_CHANGE;
  }

  /** Waits for a quorum, so that others remember the view if this replica loses its disk. */
  private void voteIfQuorum() {
    if (changingView.size() >= quorum) {
      DoViewChange vote =
          new DoViewChange(storage.view(), storage.lastNormalView(), storage.after(0), commit);
      if (primary().equals(context.self())) {
        onDoViewChange(context.self(), vote);
      } else {
        send(primary(), vote);
      }
    }
  }

  private void onDoViewChange(NodeId from, DoViewChange vote) {
    if (!joinViewChange(vote.view())) {
      return;
    }
    votes.put(from, vote);
    if (votes.size() >= quorum) {
      List<Request> log = Collections.max(votes.values(), rules.logOrder()).log();
      install(
          vote.view(),
          0,
          log,
          votes.values().stream().mapToInt(DoViewChange::commit).max().orElseThrow());
      broadcast(new StartView(vote.view(), log, commit));
    }
  }

  private void onStartView(StartView start) {
    if (start.view() > storage.view()) {
      enter(start.view());
    }
    // A late copy must not replace a log that has grown since.
    if (start.view() == storage.view() && status() == Status.VIEW_CHANGE) {
      install(start.view(), 0, start.log(), start.commit());
    }
  }

  /** Replaces the log after an op-number, and becomes normal in the view. */
  private void install(long view, int after, List<Request> suffix, int committed) {
    storage.write(new Storage.Installed(view, after, suffix));
    executeUpTo(committed);
    if (isPrimary()) {
      lead();
    } else {
      viewChangeTimeout.restart(config.viewChangeTimeout());
      acknowledge();
    }
  }

  private void lead() {
    viewChangeTimeout.cancel();
    for (Request request : rules.inProgress(storage.after(commit))) {
      inProgress.put(request.id().session(), request.id().number());
    }
    context.report(new BecamePrimary(storage.view()));
    acknowledge();
  }

  // State transfer (§5.2).

  /**
   * Returns whether this replica is normal in the view. Asks for the log if it missed the start.
   */
  private boolean heardFromPrimary(long view) {
    if (view < storage.view()) {
      return false;
    }
    if (view > storage.view()) {
      enter(view);
    }
    viewChangeTimeout.restart(config.viewChangeTimeout());
    if (status() == Status.NORMAL) {
      return true;
    }
    int trusted = Math.min(rules.trustedPrefix(commit, storage.op()), storage.op());
    if (rules.truncatesBeforeTransfer()) {
      install(view, trusted, List.of(), commit);
    }
    send(primary(), new GetState(view, trusted));
    return false;
  }

  private void onGetState(NodeId from, GetState get) {
    if (isPrimary() && get.view() == storage.view()) {
      send(from, new NewState(get.view(), get.after(), storage.after(get.after()), commit));
    }
  }

  private void onNewState(NewState state) {
    if (state.view() != storage.view() || state.after() > storage.op()) {
      return;
    }
    if (status() == Status.VIEW_CHANGE) {
      install(state.view(), state.after(), state.suffix(), state.commit());
    } else {
      // Within a view logs only grow, so what this replica already has is the same.
      for (int i = storage.op() - state.after(); i < state.suffix().size(); i++) {
        storage.write(new Storage.Appended(state.suffix().get(i)));
      }
      acknowledge();
      executeUpTo(state.commit());
    }
  }

  // Recovery (§4.3). It assumes that no view change message outlives the loss of two disks.

  private void onRecover(NodeId from, Recover recover) {
    if (status() == Status.NORMAL) {
      send(from, new RecoveryResponse(storage.view(), recover.nonce(), storage.after(0), commit));
    }
  }

  private void onRecoveryResponse(NodeId from, RecoveryResponse response) {
    if (status() != Status.RECOVERING || response.nonce() != nonce) {
      return;
    }
    responses.merge(from, response, (old, next) -> next.view() >= old.view() ? next : old);
    if (responses.size() < quorum) {
      return;
    }
    long view = responses.values().stream().mapToLong(RecoveryResponse::view).max().orElseThrow();
    for (Map.Entry<NodeId, RecoveryResponse> entry : responses.entrySet()) {
      RecoveryResponse source = entry.getValue();
      if (source.view() == view && rules.mayRecoverFrom(entry.getKey(), primaryOf(view))) {
        install(view, 0, source.log(), source.commit());
        storage.whenDurable(() -> context.report(new Recovered(view)));
        return;
      }
    }
  }

  private Status status() {
    if (storage.isBlank()) {
      return Status.RECOVERING;
    }
    return storage.view() == storage.lastNormalView() ? Status.NORMAL : Status.VIEW_CHANGE;
  }

  private boolean isPrimary() {
    return status() == Status.NORMAL && primary().equals(context.self());
  }

  private NodeId primary() {
    return primaryOf(storage.view());
  }

  private NodeId primaryOf(long view) {
    return replicas.get((int) (view % replicas.size()));
  }

  /** Other replicas rely on what a message says, so it waits until that would survive a crash. */
  private void send(NodeId to, Message message) {
    storage.whenDurable(() -> context.send(to, message));
  }

  private void broadcast(Message message) {
    storage.whenDurable(() -> sendToOthers(message));
  }

  private void sendToOthers(Message message) {
    for (NodeId replica : replicas) {
      if (!replica.equals(context.self())) {
        context.send(replica, message);
      }
    }
  }
}
