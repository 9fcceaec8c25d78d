package dev.faultline.protocols.primarybackup;

import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.durable.WriteAheadLog;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hints;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Deliver;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Delivered;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Request;
import dev.faultline.protocols.replicated.KvStore;
import dev.faultline.service.KvOperation;
import dev.faultline.service.KvResult;
import dev.faultline.values.NodeId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Hinted handoff: the server acts as a fallback for a primary that a client cannot reach, persists
 * the writes as hints, and hands them off to that primary later. For another group's keys, it knows
 * only the values that were written here.
 */
final class HintedHandoff {
  private static final int MAX_HINTS = 100_000;

  private final ServerContext node;
  private final WriteAheadLog<Change> wal;

  /** The pending hints by destination group; no backlog is empty. */
  private final SortedMap<Integer, Backlog> backlogs = new TreeMap<>();

  sealed interface Change {
    /** A hinted write, and the result that its client received. */
    record Hint(Command write, KvResult result) implements Change {}

    record Dropped(List<WriteId> writes) implements Change {
      public Dropped {
        writes = List.copyOf(writes);
      }
    }

    record Checkpoint(List<Hint> hints) implements Change {
      public Checkpoint {
        hints = List.copyOf(hints);
      }
    }
  }

  /** The hints in arrival order, and the values that result from them. */
  private record Backlog(SequencedMap<WriteId, Change.Hint> hints, KvStore values) {}

  HintedHandoff(ServerContext node) {
    this.node = node;
    wal =
        new WriteAheadLog<>(
            node.context().<PrimaryBackupMessage>embed("hints", message -> message).disk());
  }

  void recover() throws LostWriteException {
    wal.recover(this::apply);
    if (node.config().whenUnreachable() == PrimaryBackupConfig.Unreachable.DIVERGE) {
      node.report(new Hints(size()));
    }
  }

  private void apply(Change change) {
    switch (change) {
      case Change.Hint hint -> add(hint);
      case Change.Dropped(List<WriteId> writes) -> writes.forEach(this::drop);
      case Change.Checkpoint(List<Change.Hint> hints) -> {
        backlogs.clear();
        hints.forEach(this::add);
      }
    }
  }

  private void add(Change.Hint hint) {
    Command write = hint.write();
    Backlog backlog =
        backlogs.computeIfAbsent(
            write.id().group(), group -> new Backlog(new LinkedHashMap<>(), new KvStore()));
    read(write)
        .ifPresent(
            value -> backlog.values().execute(new KvOperation.Put(write.operation().key(), value)));
    backlog.values().execute(write.operation());
    backlog.hints().put(write.id(), hint);
  }

  private void drop(WriteId write) {
    Backlog backlog = backlogs.get(write.group());
    if (backlog != null && backlog.hints().remove(write) != null && backlog.hints().isEmpty()) {
      backlogs.remove(write.group());
    }
  }

  private void write(Change change) {
    apply(change);
    wal.append(change);
    node.report(new Hints(size()));
  }

  private Optional<Change.Hint> hint(WriteId write) {
    return Optional.ofNullable(backlogs.get(write.group()))
        .map(backlog -> backlog.hints().get(write));
  }

  private Optional<String> read(Command command) {
    KvOperation.Get get = new KvOperation.Get(command.operation().key());
    return Optional.ofNullable(backlogs.get(command.id().group()))
        .flatMap(backlog -> ((KvResult.Found) backlog.values().execute(get)).value())
        .or(() -> node.log().data().read(get.key()).value());
  }

  void serve(NodeId client, Request request) {
    Command command = request.command();
    Optional<Change.Hint> before = hint(command.id());
    if (command.isRead()) {
      node.send(client, request.answer(new KvResult.Found(read(command))));
    } else if (before.isPresent()) {
      acknowledge(client, request, before.get());
    } else if (command.operation() instanceof KvOperation.CompareAndSet swap
        && !read(command).equals(Optional.of(swap.expected()))) {
      node.send(client, request.answer(new KvResult.Swapped(false)));
    } else if (size() < MAX_HINTS) {
      Change.Hint hint = asHint(command);
      write(hint);
      acknowledge(client, request, hint);
    }
  }

  /** Converts a write to a hint. A compare-and-set becomes a put, so it is not compared twice. */
  private static Change.Hint asHint(Command write) {
    return write.operation() instanceof KvOperation.CompareAndSet swap
        ? new Change.Hint(
            new Command(write.id(), new KvOperation.Put(swap.key(), swap.value())),
            new KvResult.Swapped(true))
        : new Change.Hint(write, new KvResult.Written());
  }

  private void acknowledge(NodeId client, Request request, Change.Hint hint) {
    wal.whenDurable(() -> {
      node.report(new Hinted(hint.write().id()));
      node.send(client, request.answer(hint.result()));
    });
  }

  /** Sends one hint to probe whether each group is back; the rest then follow in batches. */
  void tick() {
    backlogs
        .keySet()
        .forEach(
            group -> node.setup().layout().members(group).forEach(server -> deliver(server, 1)));
  }

  private void deliver(NodeId server, int limit) {
    Backlog backlog = backlogs.get(node.setup().layout().groupOf(server));
    if (backlog != null) {
      List<Command> writes =
          backlog.hints().values().stream().limit(limit).map(Change.Hint::write).toList();
      node.send(server, new Deliver(writes, node.bytes(writes.size())));
    }
  }

  void delivered(NodeId primary, Delivered delivered) {
    if (hint(delivered.writes().getLast()).isEmpty()) {
      return;
    }
    write(new Change.Dropped(delivered.writes()));
    if (wal.size() > 2L * size() + node.config().logLength()) {
      wal.compact(
          new Change.Checkpoint(
              backlogs.values().stream()
                  .flatMap(backlog -> backlog.hints().values().stream())
                  .toList()));
    }
    deliver(primary, node.config().batch());
  }

  int size() {
    return backlogs.values().stream().mapToInt(backlog -> backlog.hints().size()).sum();
  }
}
