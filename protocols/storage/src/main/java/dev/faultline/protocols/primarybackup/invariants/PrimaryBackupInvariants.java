package dev.faultline.protocols.primarybackup.invariants;

import dev.faultline.check.Invariant;
import dev.faultline.check.LostWrites;
import dev.faultline.protocols.durable.DurableFirst;
import dev.faultline.protocols.primarybackup.PrimaryBackupConfig;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Acknowledged;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hinted;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Hints;
import dev.faultline.protocols.primarybackup.PrimaryBackupFact.Promoted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Confirm;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Grant;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Noted;
import dev.faultline.protocols.primarybackup.PrimaryBackupMessage.Stopped;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Each mode is judged by what it promises. */
public final class PrimaryBackupInvariants {
  private PrimaryBackupInvariants() {}

  /** The rules for one run. */
  public static List<Invariant> of(PrimaryBackupConfig config) {
    List<Invariant> rules =
        new ArrayList<>(List.of(new OnePrimaryPerEpoch(), new ExecutedOnce(), new Convergence()));
    rules.addAll(
        switch (config.mode()) {
          case SYNCHRONOUS -> List.of(WritesSurvive.always());
          case SEMI_SYNCHRONOUS ->
              List.of(WritesSurvive.always(), new SecondCopy(config.awaitedBackups()));
          case ASYNCHRONOUS -> List.of(WritesSurvive.withAnyCopy(), new LossWithinLag());
        });
    if (config.whenUnreachable() == PrimaryBackupConfig.Unreachable.DIVERGE) {
      rules.add(new HintsDelivered());
    }
    rules.addAll(List.of(durableFirst(), new PromisesKept(), new SameLogSameData()));
    return rules;
  }

  /** A stand-in keeps its hints in a journal of their own, which other answers do not wait for. */
  private static Invariant durableFirst() {
    return new DurableFirst(
        "primary-backup",
        List.of(Confirm.class, Stopped.class, Noted.class, Grant.class, Hinted.class),
        (node, emitted) ->
            emitted.unsynced().contains(emitted.content() instanceof Hinted ? "hints/wal" : "wal"));
  }

  /** Counts what the rules call lost, for one run. */
  public static LostWrites lostWrites() {
    Losses<NodeId> losses = new Losses<>();
    Map<NodeId, Long> hints = new TreeMap<>();
    return new LostWrites() {
      @Override
      public List<Class<? extends Fact>> observes() {
        return List.of(Promoted.class, Acknowledged.class, Hints.class);
      }

      @Override
      public long on(Fact fact, NodeId node) {
        if (fact instanceof Hints(long held)) {
          hints.put(node, held);
        }
        return losses.on(fact, node).size();
      }

      @Override
      public long unsettled() {
        return hints.values().stream().mapToLong(Long::longValue).sum();
      }
    };
  }
}
