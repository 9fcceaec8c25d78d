package dev.faultline.protocols.blocks.invariants.metadata;

import dev.faultline.check.NamedInvariant;
import dev.faultline.check.Verdicts;
import dev.faultline.check.ViolationMessage;
import dev.faultline.protocols.blocks.Edit;
import dev.faultline.protocols.blocks.FileOperationStatus;
import dev.faultline.protocols.blocks.MetadataFact.CallAnswered;
import dev.faultline.protocols.blocks.MetadataFact.EditApplied;
import dev.faultline.protocols.blocks.NameNodeCall;
import dev.faultline.protocols.blocks.NameNodeCallResult;
import dev.faultline.protocols.kit.RequestId;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A mutation takes effect at most once, and is answered only with the outcome that it had. */
final class AtMostOnceMutationInvariant extends NamedInvariant {

  private record Applied(int txid, FileOperationStatus status) {}

  private final Map<RequestId, Applied> applied = new HashMap<>();

  AtMostOnceMutationInvariant() {
    super(
        MetadataInvariants.about(fact -> "the retry cache"),
        "applied-once",
        "Clients retry across failovers. A create or rename that runs twice fails on its own result, and a delete removes a newer file.",
        List.of(EditApplied.class, CallAnswered.class));
  }

  @Override
  public void on(Fact fact, NodeId node, Verdicts verdicts) {
    if (fact instanceof EditApplied(int txid, Edit edit, Optional<NameNodeCallResult> result)
        && edit.request().isPresent()
        && result.isPresent()) {
      Applied first =
          applied.putIfAbsent(edit.request().get(), new Applied(txid, result.get().status()));
      if (first != null && first.txid() != txid) {
        violated(
            verdicts,
            "%s applied one request as edit %d and again as edit %d",
            node,
            first.txid(),
            txid);
      }
    } else if (fact instanceof CallAnswered answer
        && answer.call() instanceof NameNodeCall.Mutation) {
      Applied edit = applied.get(answer.id());
      if (edit == null || edit.status() != answer.result().status()) {
        violated(
            verdicts,
            ViolationMessage.of(
                "%s answered a request with a result that matches no entry of the edit log", node));
      }
    }
  }
}
