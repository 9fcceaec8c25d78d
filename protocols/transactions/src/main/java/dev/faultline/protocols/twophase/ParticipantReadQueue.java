package dev.faultline.protocols.twophase;

import dev.faultline.node.Context;
import dev.faultline.protocols.transactions.Seen;
import dev.faultline.protocols.transactions.commitment.Branch;
import dev.faultline.protocols.transactions.commitment.Txid;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadRequest;
import dev.faultline.protocols.twophase.TwoPhaseMessage.ReadResponse;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Serves the read phase at a participant. Its reads take no locks and log nothing. They wait only
 * for writes that were prepared when they arrived, so later writers cannot starve them.
 */
final class ParticipantReadQueue {
  private final Context<TwoPhaseMessage> context;
  private final ConcurrencyControl control;
  private final ParticipantLog log;

  /** The reads that wait for each prepared transaction; never iterated. */
  private final Map<Txid, List<PendingRead>> waiting = new HashMap<>();

  private record PendingRead(NodeId coordinator, ReadRequest request, List<Txid> writers) {}

  ParticipantReadQueue(
      Context<TwoPhaseMessage> context, ConcurrencyControl control, ParticipantLog log) {
    this.context = context;
    this.control = control;
    this.log = log;
  }

  void read(NodeId coordinator, ReadRequest request) {
    List<Txid> writers =
        log.holdings().inDoubt().stream()
            .filter(branch -> writesAny(branch, request.keys()))
            .map(Branch::id)
            .filter(writer -> control.readWaitsFor(request.id(), writer))
            .toList();
    respondOrWait(new PendingRead(coordinator, request, writers));
  }

  private static boolean writesAny(Branch branch, List<String> keys) {
    return branch.writes().stream().anyMatch(write -> keys.contains(write.key()));
  }

  /** Resumes the reads that waited for a transaction, whose decision has been applied. */
  void onFinished(Txid writer) {
    List<PendingRead> reads = waiting.remove(writer);
    if (reads != null) {
      reads.forEach(this::respondOrWait);
    }
  }

  private void respondOrWait(PendingRead read) {
    read.writers().stream()
        .filter(writer -> log.holdings().prepared(writer).isPresent())
        .findFirst()
        .ifPresentOrElse(
            writer -> waiting.computeIfAbsent(writer, id -> new ArrayList<>()).add(read),
            () -> respond(read.coordinator(), read.request()));
  }

  /** Below the low-water mark a transaction can no longer commit, and its snapshot may be gone. */
  private void respond(NodeId coordinator, ReadRequest request) {
    Txid id = request.id();
    if (id.compareTo(log.holdings().oldest()) >= 0) {
      List<Seen> seen =
          request.keys().stream()
              .map(key -> new Seen(key, control.read(id, key, log.versions())))
              .toList();
      context.send(coordinator, new ReadResponse(id, seen));
    }
  }
}
