package dev.faultline.explore.prefix;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.scenario.Scenario;
import java.util.List;

/**
 * The beginning of a run, as a scenario with a schedule that the engine has confirmed.
 *
 * @param scenario lists the operations of the schedule, and then the next ones of the run
 * @param diagnostics how the run differs from the one that the user has named
 */
public record RunPrefix(Scenario scenario, List<Diagnostic> diagnostics) {}
