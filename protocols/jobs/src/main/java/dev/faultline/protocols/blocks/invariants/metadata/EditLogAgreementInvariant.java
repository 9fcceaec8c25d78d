package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Sighting;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.MetadataFact.EditApplied;
import dev.faultline.protocols.blocks.MetadataFact.EditsSynced;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * All name nodes apply the same edits, each only after a majority of journal nodes have synced it
 * in one epoch.
 */
final class EditLogAgreementInvariant extends NamedInvariant {
  private record Prefix(long epoch, int size) {}

  private final int majority;
  private final Map<Prefix, Sighting> firstSyncs = new HashMap<>();
  private final List<Sighting> applied = new ArrayList<>();
  private final Map<Long, Map<NodeId, Integer>> syncedByEpoch = new HashMap<>();
  private int durable;

  EditLogAgreementInvariant(int majority) {
    super(
        MetadataInvariants.about(EditLogAgreementInvariant::subjectOf),
        "edit-log",
        "A standby rebuilds the namespace from the edit log. An edit that is not on a majority of journal nodes can vanish in a failover.",
        List.of(EditsSynced.class, EditApplied.class));
    this.majority = majority;
  }

  private static String subjectOf(Fact fact) {
    return "edit " + (fact instanceof EditApplied edit ? edit.txid() : ((EditsSynced) fact).size());
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof EditApplied edit) {
      onApplied(edit, node, verdicts);
    } else if (fact instanceof EditsSynced synced) {
      checkSameLog(synced, node, verdicts);
      countSync(synced.epoch(), synced.size(), node);
    }
  }

  private void checkSameLog(EditsSynced synced, NodeId node, Verdicts verdicts) {
    Sighting first =
        firstSyncs.computeIfAbsent(
            new Prefix(synced.epoch(), synced.size()), prefix -> verdicts.sighting());
    if (!first.fact().equals(synced)) {
      verdicts.violated(
          List.of(first, verdicts.sighting()),
          "%s and %s synced different logs up to edit %d in epoch %d",
          first.node(),
          node,
          synced.size(),
          synced.epoch());
    }
  }

  private void countSync(long epoch, int size, NodeId node) {
    if (size > durable) {
      Map<NodeId, Integer> sizes =
          syncedByEpoch.computeIfAbsent(epoch, first -> new LinkedHashMap<>());
      sizes.merge(node, size, Math::max);
      while (countBeyondDurable(sizes) >= majority) {
        durable++;
      }
    }
  }

  private int countBeyondDurable(Map<NodeId, Integer> sizes) {
    int count = 0;
    for (int size : sizes.values()) {
      count += size > durable ? 1 : 0;
    }
    return count;
  }

  private void onApplied(EditApplied edit, NodeId node, Verdicts verdicts) {
    if (edit.txid() > applied.size()) {
      applied.add(verdicts.sighting());
      if (edit.txid() > durable) {
        violated(
            verdicts,
            "%s applied edit %d before a majority of journal nodes had synced it",
            node,
            edit.txid());
      }
      return;
    }
    Sighting first = applied.get(edit.txid() - 1);
    if (!first.fact().equals(edit)) {
      verdicts.violated(
          List.of(first, verdicts.sighting()),
          "%s and %s disagree on edit %d",
          first.node(),
          node,
          edit.txid());
    }
  }
}
