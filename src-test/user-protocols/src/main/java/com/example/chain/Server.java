package com.example.chain;

import com.example.chain.Store.Image;
import com.example.chain.Store.Update;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.service.KvOperation;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A link of the chain. Its history is a prefix of its predecessor's (section 3). */
final class Server extends DurableServer<Message, Server.Change> {
  sealed interface Change {}

  record Configured(Chain chain) implements Change {}

  record Applied(Update update) implements Change {}

  record Acknowledged(long sequence) implements Change {}

  record Restored(long transferEpoch, Image image, List<Update> pending) implements Change {}

  private final ChainConfig config;
  private final ChainRules rules;
  private final NodeId master;
  private final NodeId self;
  private final Timer timer;

  /** The paper's Sent list: updates that the tail is not known to have. */
  private final NavigableMap<Long, Update> pending = new TreeMap<>();

  /** Updates that wait for an earlier one, since links may reorder. */
  private final NavigableMap<Long, Update> inbox = new TreeMap<>();

  private Store store = new Store(new Image(0, List.of(), List.of()));
  private Chain chain;
  private long transferEpoch;
  private long incarnation;
  private long leaseEnd;
  private boolean successorAnswered;

  Server(
      Context<Message> context,
      ChainConfig config,
      ChainRules rules,
      Chain initial,
      NodeId master) {
    super(context, config.shared().compactEvery());
    this.config = config;
    this.rules = rules;
    this.chain = initial;
    this.master = master;
    this.self = context.self();
    this.timer = context.timer("heartbeat", this::tick);
  }

  @Override
  protected void recovered() {
    incarnation = context.random().nextLong();
    leaseEnd = context.nanoTime();
    tick();
  }

  private void tick() {
    timer.restart(config.heartbeat());
    context.send(master, new Message.Heartbeat(incarnation, context.nanoTime()));
    resynchronize();
  }

  @Override
  protected void handle(NodeId from, Message message) {
    switch (message) {
      case Message.Request request -> {
        NodeId server =
            request.operation() instanceof KvOperation.Get ? chain.tail() : chain.head();
        if (server.equals(self)) {
          serve(from, request);
        } else {
          context.send(server, new Message.Relay(from, request));
        }
      }
      case Message.Relay relay -> serve(relay.client(), relay.request());
      case Message.Configure(Chain next) -> adopt(next);
      case Message.Grant(Message.Heartbeat heartbeat, Chain next) -> {
        adopt(next);
        // The times of another incarnation have another zero point.
        if (heartbeat.incarnation() == incarnation) {
          long start = rules.leaseStart(heartbeat.sentAt(), context.nanoTime());
          leaseEnd = Math.max(leaseEnd, start + config.lease().toNanos());
        }
      }
      case Message.Forward forward when forward.epoch() == chain.epoch() && hasState() ->
          accept(forward.updates());
      case Message.Ack ack when ack.epoch() == chain.epoch() -> {
        successorAnswered = true;
        commit(ack.sequence());
      }
      case Message.Transfer transfer when transfer.epoch() == chain.epoch() && !hasState() -> {
        log.append(new Restored(transfer.epoch(), transfer.image(), List.of()));
        resynchronize();
      }
      default -> {} // From another epoch, or a duplicate. Senders repeat what is still needed.
    }
  }

  private void serve(NodeId client, Message.Request request) {
    Update update = store.evaluate(client, request.id(), request.operation());
    if (request.operation() instanceof KvOperation.Get) {
      if (chain.tail().equals(self) && rules.mayRead(context.nanoTime() < leaseEnd, hasState())) {
        log.whenDurable(() -> reply(update));
      }
    } else if (chain.head().equals(self)) {
      if (store.sessions.begin(request.id())) {
        accept(List.of(update));
      } else {
        store
            .sessions
            .reply(request.id())
            .filter(first -> rules.mayRepeatReply(first.sequence(), committed()))
            .ifPresent(this::reply);
      }
    }
  }

  private void accept(List<Update> updates) {
    long before = store.sequence;
    updates.forEach(update -> inbox.put(update.sequence(), update));
    inbox.headMap(before, true).clear();
    Update next;
    while ((next = inbox.remove(store.sequence + 1)) != null) {
      log.append(new Applied(next));
    }
    propagate(List.copyOf(pending.tailMap(before, false).values()));
  }

  private void propagate(List<Update> updates) {
    if (updates.isEmpty()) {
      return;
    }
    long epoch = chain.epoch();
    if (chain.tail().equals(self)) {
      log.whenDurable(() -> {
        if (epoch == chain.epoch()) {
          commit(updates.getLast().sequence());
        }
      });
    }
    chain
        .neighbor(self, 1)
        .ifPresent(next ->
            rules.forward(log, () -> context.send(next, new Message.Forward(epoch, updates))));
  }

  private void commit(long sequence) {
    List<Update> updates = List.copyOf(pending.headMap(sequence, true).values());
    if (!updates.isEmpty()) {
      log.append(new Acknowledged(sequence));
      updates.forEach(
          update -> context.report(new OneHistory.Committed(update.sequence(), update.id())));
      if (chain.tail().equals(self)) {
        updates.forEach(this::reply);
      }
      chain
          .neighbor(self, -1)
          .ifPresent(previous -> context.send(previous, new Message.Ack(chain.epoch(), sequence)));
    }
  }

  private void adopt(Chain next) {
    if (next.epoch() > chain.epoch()) {
      log.append(new Configured(next));
      successorAnswered = false;
      rules.enterEpoch(inbox);
      resynchronize();
    }
  }

  /** Repeats all that a new neighbor, or one that missed a message, needs from this server. */
  private void resynchronize() {
    if (!hasState()) {
      return;
    }
    long epoch = chain.epoch();
    chain
        .neighbor(self, -1)
        .ifPresent(previous -> sendWhenDurable(previous, new Message.Ack(epoch, committed())));
    if (chain.isJoining(self)) {
      sendWhenDurable(master, new Message.CaughtUp(epoch));
    }
    if (!successorAnswered && chain.neighbor(self, 1).filter(chain::isJoining).isPresent()) {
      sendWhenDurable(chain.tail(), new Message.Transfer(epoch, store.image()));
    } else {
      propagate(List.copyOf(pending.values()));
    }
  }

  /** What a joiner kept from earlier epochs may be stale, or may never have been committed. */
  private boolean hasState() {
    return chain.members().contains(self) || transferEpoch == chain.epoch();
  }

  private long committed() {
    return pending.isEmpty() ? store.sequence : pending.firstKey() - 1;
  }

  private void reply(Update update) {
    context.send(update.client(), new Message.Reply(update.id(), update.result()));
  }

  private void sendWhenDurable(NodeId to, Message message) {
    log.whenDurable(() -> context.send(to, message));
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Configured(Chain next) -> chain = next;
      case Acknowledged(long sequence) -> pending.headMap(sequence, true).clear();
      case Applied(Update update) -> {
        store.apply(update);
        pending.put(update.sequence(), update);
      }
      case Restored(long epoch, Image image, List<Update> updates) -> {
        transferEpoch = epoch;
        store = new Store(image);
        pending.clear();
        updates.forEach(update -> pending.put(update.sequence(), update));
      }
    }
  }

  @Override
  protected List<Change> snapshot() {
    return List.of(
        new Configured(chain),
        new Restored(transferEpoch, store.image(), List.copyOf(pending.values())));
  }
}
