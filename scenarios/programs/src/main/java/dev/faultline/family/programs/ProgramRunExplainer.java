package dev.faultline.family.programs;

import dev.faultline.check.Violation;
import dev.faultline.history.Operation;
import dev.faultline.program.config.FinalCheckConfig;
import dev.faultline.reports.story.DiagramNodeOrder;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.ExplanationSentence.Priority;
import dev.faultline.reports.story.ExplanationSentenceSelector;
import dev.faultline.reports.story.HistoryAnomalyExplainer;
import dev.faultline.reports.story.RelevantFaultSelector;
import dev.faultline.reports.story.RunExplainerPlugin;
import dev.faultline.reports.story.Story;
import dev.faultline.reports.story.Story.Picture;
import dev.faultline.trace.TraceEntry.Reported;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Explains runs of programs, whose traffic is byte streams instead of typed messages. */
public final class ProgramRunExplainer implements RunExplainerPlugin {

  @Override
  public Optional<Story> explain(ExplanationInput account) {
    return account.violation().flatMap(violation -> explain(account, violation));
  }

  private static Optional<Story> explain(ExplanationInput account, Violation violation) {
    if (violation.check().equals(FinalCheckConfig.NAME)) {
      return Optional.of(new FinalCheckExplainer(account, violation).story());
    }
    if (violation.isOfNodeFailure() && account.recording().step(violation.event()).isPresent()) {
      return Optional.of(new ProgramFailureExplainer(account, violation).story());
    }
    boolean isConflict = violation.stack().isEmpty() && !violation.operations().isEmpty();
    return isConflict && account.hasOpaqueTraffic()
        ? Optional.of(explainConflict(account, new HistoryAnomalyExplainer(account, violation)))
        : Optional.empty();
  }

  /** Adds to an outage the statements and requests that went wrong in it, or were repeated. */
  @Override
  public Story extend(ExplanationInput account, Story story) {
    if (story.opening() != Story.Opening.OUTAGE || !account.hasOpaqueTraffic()) {
      return story;
    }
    List<Story.Gap> gaps = story.picture().gaps();
    long from = gaps.stream().mapToLong(Story.Gap::from).min().orElse(0);
    long until = gaps.stream().mapToLong(Story.Gap::to).max().orElse(account.result().end());
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    SortedSet<Long> events = new TreeSet<>();
    ExchangeDescriber exchanges =
        new ExchangeDescriber(account.recording(), builder, events, until);
    exchanges.describeProblems(from);
    exchanges.describeFrequent(from);
    events.removeIf(event -> account.recording().step(event).isEmpty());
    int room = Math.max(0, Story.MAX_TOTAL_STEPS - story.steps().size());
    return story.with(builder.steps(room), Picture.of(account, events, List.of()));
  }

  private static Story explainConflict(ExplanationInput account, HistoryAnomalyExplainer conflict) {
    ExplanationSentenceSelector builder = new ExplanationSentenceSelector();
    ProgramOperationDescriber sentences =
        new ProgramOperationDescriber(account, builder, conflict.to(), conflict.included().size());
    for (Operation operation : conflict.included()) {
      sentences.describe(
          operation, conflict.isCulprit(operation) ? Priority.CULPRIT : Priority.SUBJECT);
    }
    SortedSet<Long> events = new TreeSet<>(sentences.events());
    for (Reported leader : conflict.leaders()) {
      builder.fact(leader, Priority.LEADER);
      events.add(leader.event());
    }
    // Any server may have taken part, because the traffic between them cannot be interpreted.
    SortedSet<NodeId> nodes = account.servers();
    nodes.addAll(new DiagramNodeOrder(account, events).nodes());
    RelevantFaultSelector relevant =
        new RelevantFaultSelector(account, nodes, conflict.from(), 0, conflict.to());
    relevant.describe(builder);
    return conflict.assemble(
        builder.steps(Story.MAX_DETAILED_STEPS), Picture.of(account, events, relevant.faults()));
  }
}
