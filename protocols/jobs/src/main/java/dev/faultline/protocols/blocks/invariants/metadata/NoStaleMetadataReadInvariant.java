package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.protocols.blocks.MetadataFact.CallAnswered;
import dev.faultline.protocols.blocks.MetadataFact.EditApplied;
import dev.faultline.protocols.blocks.MetadataFact.QueryReceived;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The answer to a query reflects each edit that any name node had applied when the query arrived.
 */
final class NoStaleMetadataReadInvariant extends NamedInvariant {

  private record Query(NodeId nameNode, RequestId id) {}

  private final Map<Query, Integer> required = new HashMap<>();
  private int latest;

  NoStaleMetadataReadInvariant() {
    super(
        MetadataInvariants.about(fact -> "the namespace"),
        "fresh-queries",
        "A deposed name node that still answers queries hides committed files and appends from their readers.",
        List.of(EditApplied.class, QueryReceived.class, CallAnswered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof EditApplied edit) {
      latest = Math.max(latest, edit.txid());
    } else if (fact instanceof QueryReceived query) {
      required.put(new Query(node, query.id()), latest);
    } else if (fact instanceof CallAnswered answer && answer.call() instanceof NameNodeCall.Query) {
      int needed =
          Objects.requireNonNullElse(required.remove(new Query(node, answer.id())), latest);
      if (answer.txid() < needed) {
        violated(
            verdicts,
            "%s answered a query as of edit %d, although edit %d was committed before it arrived",
            node,
            answer.txid(),
            needed);
      }
    }
  }
}
