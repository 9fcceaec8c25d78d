package dev.faultline.program.system;

import dev.faultline.check.Invariant;
import dev.faultline.node.Context;
import dev.faultline.program.config.ProcessSpecs;
import dev.faultline.program.wire.Segment;
import dev.faultline.random.Distribution;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.FaultBudget;
import dev.faultline.simulation.Recovery;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;

/** The servers and clients of one configuration. */
record ProgramDeployment(ProcessSpecs specs, ClassLoader loader) implements Deployment<Segment> {

  @Override
  public ProgramNode node(Context<Segment> context) {
    return new ProgramNode(context, specs.config(), specs.of(context.self()), loader);
  }

  @Override
  public Client<Segment, ?, ?> client(String service, Context<Segment> context) {
    return node(context);
  }

  @Override
  public List<Invariant> invariants() {
    return List.of();
  }

  @Override
  public FaultBudget budget() {
    return FaultBudget.majority(specs.servers().size());
  }

  @Override
  public Recovery recovery() {
    return new Recovery(
        new Distribution.Constant(Duration.ofMillis(1)),
        specs.config().recoversWithin(),
        specs.servers().size());
  }
}
