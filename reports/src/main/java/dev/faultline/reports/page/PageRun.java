package dev.faultline.reports.page;

import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.reports.ChartThresholds;
import dev.faultline.reports.problems.UncheckedProblems;
import dev.faultline.reports.story.DrawnState;
import dev.faultline.reports.story.ExplanationInput;
import dev.faultline.reports.story.Story;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The input for one run on the report page.
 *
 * @param label its name in the run selector
 * @param program name and version of the program that ran it
 * @param scenario the name of the scenario
 * @param about what the scenario shows; may be empty
 * @param expected how the result compares with the expectation: {@code "as expected"}; may be empty
 * @param replay the command that replays it
 * @param scenarioText the effective scenario, as YAML
 * @param limits the thresholds that its charts draw as lines
 * @param names the display names of its nodes
 * @param tiers the tier of each server, in a system that has several
 * @param problems what went wrong although no check was violated
 * @param diagnostics those of the run that are not shown as its problems
 * @param scope what the protocol models, if it is the model of a real system
 * @param summary lazy, because it may need a second simulation
 */
public record PageRun(
    String label,
    String program,
    String scenario,
    String about,
    String expected,
    String replay,
    String scenarioText,
    ExplanationInput account,
    Story story,
    ChartThresholds limits,
    NodeNames names,
    Map<NodeId, String> tiers,
    UncheckedProblems problems,
    Diagnostics diagnostics,
    Optional<ModelScope> scope,
    Supplier<TerminalSummary> summary,
    Supplier<DrawnState> state) {

  /** Returns a copy with another label. */
  public PageRun labelled(String other) {
    return new PageRun(
        other,
        program,
        scenario,
        about,
        expected,
        replay,
        scenarioText,
        account,
        story,
        limits,
        names,
        tiers,
        problems,
        diagnostics,
        scope,
        summary,
        state);
  }
}
