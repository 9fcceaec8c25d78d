package dev.faultline.maelstrom.workload.txn;

import dev.faultline.isolation.IsolationChecker;
import dev.faultline.isolation.VersionOrderAssumption;
import dev.faultline.maelstrom.message.Json;
import dev.faultline.maelstrom.message.Schema;
import dev.faultline.maelstrom.workload.WorkloadOptions;
import dev.faultline.values.About;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** The workload {@code txn-rw-register}. */
public final class RwRegisterWorkload extends TxnWorkload<RwRegisterWorkload.Txn> {
  @About("Executes its steps as one transaction.")
  public record Txn(@About("each is 'r KEY' or 'w KEY VALUE'") List<TxnStep> steps)
      implements Steps {
    public Txn {
      steps = TxnStep.validated(steps, TxnStep.WRITE);
    }
  }

  public RwRegisterWorkload() {
    this(WorkloadOptions.DEFAULT);
  }

  private RwRegisterWorkload(WorkloadOptions options) {
    super(Txn.class, Txn::new, TxnStep.WRITE, options);
  }

  @Override
  public RwRegisterWorkload with(WorkloadOptions options) {
    return new RwRegisterWorkload(options);
  }

  @Override
  public String name() {
    return "txn-rw-register";
  }

  @Override
  public String about() {
    return "Maelstrom's workload of transactions that read and write registers.";
  }

  @Override
  IsolationChecker isolationChecker() {
    return IsolationChecker.rwRegister(Set.of(VersionOrderAssumption.WFR_KEYS));
  }

  @Override
  Schema readSchema() {
    return Schema.ANY;
  }

  @Override
  List<String> valuesRead(JsonNode value) {
    return value.isNull() ? List.of() : List.of(Json.write(value));
  }
}
