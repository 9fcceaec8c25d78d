package dev.faultline.maelstrom.workload.txn;

import dev.faultline.isolation.IsolationChecker;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.values.About;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The workload {@code txn-list-append}. */
public final class ListAppendWorkload extends TxnWorkload<ListAppendWorkload.Txn> {
  @About("Executes its steps as one transaction.")
  public record Txn(@About("each is 'r KEY' or 'append KEY ELEMENT'") List<TxnStep> steps)
      implements Steps {
    public Txn {
      steps = TxnStep.validated(steps, TxnStep.APPEND);
    }
  }

  public ListAppendWorkload() {
    this(WorkloadOptions.DEFAULT);
  }

  private ListAppendWorkload(WorkloadOptions options) {
    super(Txn.class, Txn::new, TxnStep.APPEND, options);
  }

  @Override
  public ListAppendWorkload with(WorkloadOptions options) {
    return new ListAppendWorkload(options);
  }

  @Override
  public String name() {
    return "txn-list-append";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of transactions that read lists and append to them.";
  }

  @Override
  IsolationChecker isolationChecker() {
    return IsolationChecker.listAppend();
  }

  @Override
  Schema readSchema() {
    return Schema.listOf(Schema.ANY);
  }

  @Override
  List<String> valuesRead(JsonNode value) {
    return value.valueStream().map(Json::write).toList();
  }
}
