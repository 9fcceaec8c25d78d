package dev.faultline.reports.page;

import dev.faultline.reports.Thresholds;
import dev.faultline.reports.story.Account;
import dev.faultline.reports.story.Story;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeNames;
import java.util.Map;

/**
 * A run for the page.
 *
 * @param label its name on the switch between several runs
 * @param program name and version of the program that ran it
 * @param scenario the name of the scenario
 * @param expected how it answers what the scenario expects: {@code "as expected"}; may be empty
 * @param replay the command that runs it again
 * @param scenarioText everything that counted, as YAML
 * @param limits what its charts draw as lines
 * @param names what its nodes are shown as
 * @param tiers the group of each server, in a system that has several
 */
public record PageRun(
    String label,
    String program,
    String scenario,
    String expected,
    String replay,
    String scenarioText,
    Account account,
    Story story,
    Thresholds limits,
    NodeNames names,
    Map<NodeId, String> tiers) {

  /** One without limits, names and tiers. */
  public PageRun(
      String label,
      String program,
      String scenario,
      String expected,
      String replay,
      String scenarioText,
      Account account,
      Story story) {
    this(
        label,
        program,
        scenario,
        expected,
        replay,
        scenarioText,
        account,
        story,
        Thresholds.NONE,
        NodeNames.NONE,
        Map.of());
  }

  /** The same under another name. */
  public PageRun labelled(String other) {
    return new PageRun(
        other,
        program,
        scenario,
        expected,
        replay,
        scenarioText,
        account,
        story,
        limits,
        names,
        tiers);
  }
}
