package dev.faultline.protocols.sharded.directory;

import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.order.Administrator;
import dev.faultline.order.Order;
import dev.faultline.order.OrderOutcome;
import dev.faultline.protocols.sharded.ShardMessage;
import dev.faultline.protocols.sharded.ShardMessage.AdminReply;
import dev.faultline.protocols.sharded.ShardMessage.AdminRequest;
import dev.faultline.protocols.sharded.ShardMessage.ScheduleAccepted;
import dev.faultline.protocols.sharded.ShardMessage.ScheduleDue;
import dev.faultline.protocols.sharded.ShardMessage.ToDirectory;
import dev.faultline.protocols.sharded.ShardedClusterSetup;
import dev.faultline.protocols.sharded.config.ScheduledShardChange;
import dev.faultline.values.NodeId;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends admin commands and scheduled changes to the directory. A command is done once the directory
 * has committed it; the shards move afterwards.
 */
public final class DirectoryAdministrator implements Administrator<ShardMessage> {
  private final Context<ShardMessage> context;
  private final ShardedClusterSetup cluster;
  private final Timer retry;
  private @Nullable Pending pending;
  private long commands;
  private int due;
  private int accepted;

  private record Pending(AdminRequest request, Consumer<OrderOutcome> done) {}

  public DirectoryAdministrator(Context<ShardMessage> context, ShardedClusterSetup cluster) {
    this.context = context;
    this.cluster = cluster;
    this.retry = context.timer("retry", this::sendUnanswered);
  }

  @Override
  public void start() {
    for (ScheduledShardChange change : cluster.schedule()) {
      context
          .timer(
              "scheduled change",
              () -> {
                due++;
                sendUnanswered();
              })
          .restart(change.at());
    }
  }

  @Override
  public void carryOut(Order order, Consumer<OrderOutcome> done) {
    pending = new Pending(new AdminRequest(++commands, order), done);
    sendUnanswered();
  }

  @Override
  public void giveUp() {
    pending = null;
  }

  @Override
  public void receive(NodeId from, ShardMessage message) {
    if (message instanceof ScheduleAccepted(int count)) {
      accepted = Math.max(accepted, count);
    } else if (message instanceof AdminReply reply
        && reply.number() == commands
        && pending != null) {
      Consumer<OrderOutcome> done = pending.done();
      pending = null;
      done.accept(reply.outcome());
    }
  }

  private void sendUnanswered() {
    if (pending != null) {
      send(pending.request());
    }
    if (accepted < due) {
      send(new ScheduleDue(due));
    }
  }

  private void send(ToDirectory command) {
    cluster.directory().forEach(server -> context.send(server, command));
    retry.restart(cluster.retryInterval());
  }

  private record View(long commands, boolean waiting, int scheduledChangesAccepted) {}

  @Override
  public Record view() {
    return new View(commands, pending != null, accepted);
  }
}
