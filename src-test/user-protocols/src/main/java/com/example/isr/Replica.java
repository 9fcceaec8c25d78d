package com.example.isr;

import com.example.isr.Checks.Prepared;
import com.example.isr.Checks.Promoted;
import com.example.isr.Msg.Ack;
import com.example.isr.Msg.Change;
import com.example.isr.Msg.Config;
import com.example.isr.Msg.Entry;
import com.example.isr.Msg.Image;
import com.example.isr.Msg.Prepare;
import com.example.isr.Msg.Propose;
import com.example.isr.Msg.Redirect;
import com.example.isr.Msg.Request;
import com.example.isr.Msg.Transfer;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.kit.DurableServer;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Follows the primary, and asks the master for its place when it falls silent. */
final class Replica extends DurableServer<Msg, Change> {
  final Store store = new Store();
  final Isr.Settings settings;
  final List<NodeId> replicas;
  final Bug bug;
  Config config;

  /** A proposal that the master may yet accept. Any later version settles it. */
  @Nullable Config pending;

  private final Timer ticker;
  private @Nullable Primary primary;
  private long heardAt;

  Replica(Context<Msg> context, Isr.Settings settings, List<NodeId> replicas, Bug bug) {
    super(context, settings.shared().compactEvery());
    this.settings = settings;
    this.replicas = replicas;
    this.bug = bug;
    config = Isr.initial(replicas);
    ticker = context.timer("tick", this::tick);
  }

  @Override
  protected void recovered() {
    heardAt = context.nanoTime(); // A lease from before the crash may still run.
    // A primary needs a new term: backups may have entries that it has lost.
    if (bug == Bug.RESUMED_TERM && config.primary().equals(context.self())) {
      primary = new Primary(this, context, log);
    }
    tick();
  }

  private void tick() {
    ticker.restart(settings.heartbeat());
    if (pending != null) {
      propose(pending);
    }
    if (primary != null) {
      primary.tick();
    } else if (pending == null && context.nanoTime() - heardAt > settings.grace().toNanos()) {
      NodeId self = context.self();
      if (config.isr().contains(self)) {
        var isr = config.isr().stream().filter(n -> n.equals(self) || !n.equals(config.primary()));
        propose(new Config(config.version() + 1, config.term() + 1, self, isr.toList()));
      } else {
        context.send(Isr.MASTER, new Propose(config)); // Only asks whether we were added.
      }
    }
  }

  void propose(Config next) {
    pending = next;
    context.send(Isr.MASTER, new Propose(next));
  }

  @Override
  protected void handle(NodeId from, Msg msg) {
    switch (msg) {
      case Config next -> adopt(next);
      case Request request when primary != null -> primary.serve(from, request);
      case Request request -> {
        var hint = Optional.of(config.primary()).filter(n -> !n.equals(context.self()));
        context.send(from, new Redirect(request.id(), hint));
      }
      case Ack ack when primary != null && ack.term() == config.term() -> primary.onAck(from, ack);
      case Transfer(Config theirs, long sentAt, Image image) -> {
        if (follows(theirs)) {
          if (image.term() > store.term || image.seq() > store.seq) {
            log.append(image);
          }
          acknowledge(from, sentAt);
        }
      }
      case Prepare(Config theirs, long sentAt, List<Entry> entries) -> {
        if (follows(theirs) && store.term == theirs.term()) {
          for (Entry entry : entries) {
            if (entry.seq() == store.seq + 1) {
              log.append(entry);
              context.report(new Prepared(store.term, entry.seq(), entry.done().id()));
            }
          }
          acknowledge(from, sentAt);
        }
      }
      default -> {}
    }
  }

  /** A candidate grants no lease, because it may already be the primary. */
  private boolean follows(Config theirs) {
    adopt(theirs);
    return theirs.term() == config.term() && pending == null;
  }

  private void acknowledge(NodeId to, long sentAt) {
    heardAt = context.nanoTime();
    Ack ack = new Ack(store.term, store.seq, sentAt);
    log.whenDurable(() -> context.send(to, ack));
  }

  private void adopt(Config next) {
    if (next.version() <= config.version()) {
      return;
    }
    boolean newTerm = next.term() > config.term();
    boolean won = newTerm && next.equals(pending);
    pending = null;
    log.append(next);
    if (newTerm) {
      primary = null;
      heardAt = context.nanoTime();
    }
    if (won) {
      // Logged first, so that no later incarnation can win the same term.
      log.whenDurable(() -> lead(next));
    }
  }

  private void lead(Config won) {
    if (config.equals(won) && pending == null) {
      context.report(new Promoted(won.term(), store.seq));
      primary = new Primary(this, context, log);
      primary.tick();
    }
  }

  @Override
  protected void apply(Change change) {
    switch (change) {
      case Config next -> config = next;
      case Image image -> store.install(image);
      case Entry entry ->
          store.apply(entry, bug != Bug.LOCAL_SESSIONS || config.primary().equals(context.self()));
    }
  }

  @Override
  protected List<Change> snapshot() {
    return List.of(config, store.image(store.term));
  }
}
