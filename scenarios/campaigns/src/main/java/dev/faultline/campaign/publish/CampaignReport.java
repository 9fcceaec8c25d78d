package dev.faultline.campaign.publish;

import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignVerdict;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.swarm.CodeCoverage;
import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.diagnostic.ModelScope;
import dev.faultline.diagnostic.Severity;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/**
 * The report of a finished campaign.
 *
 * @param scenario the name of the scenario
 * @param version of this program
 * @param strategy the name of the search strategy
 * @param seeds the requested seeds
 * @param result the outcomes of the seeds
 * @param verdict the overall verdict
 * @param asExpected whether the campaign ended as the scenario expects
 * @param findings all problems, the most severe first
 * @param notes further information for the user, one sentence each
 * @param rerun the command that runs the campaign again
 * @param plan labelled sentences that say which parts of the scenario stayed fixed, which were
 *     drawn at random, and what was checked
 * @param code the coverage of the code of programs
 * @param printed those of the diagnostics that the terminal showed before the search
 * @param scope what the protocol models, if it is the model of a real system
 * @param gates the names of the scenario's gates
 */
public record CampaignReport(
    String scenario,
    String version,
    String strategy,
    Seeds seeds,
    CampaignResult result,
    CampaignVerdict verdict,
    boolean asExpected,
    List<Finding> findings,
    List<String> notes,
    String rerun,
    SequencedMap<String, String> plan,
    Optional<CodeCoverage> code,
    Diagnostics diagnostics,
    List<Diagnostic> printed,
    Optional<ModelScope> scope,
    List<String> gates) {
  public CampaignReport {
    findings = List.copyOf(findings);
    notes = List.copyOf(notes);
    printed = List.copyOf(printed);
    gates = List.copyOf(gates);
    plan = Collections.unmodifiableSequencedMap(new LinkedHashMap<>(plan));
  }

  /** Returns the gates that no run of the scenario as it is written has judged. */
  public List<String> uncheckedGates() {
    return gates.stream()
        .filter(name -> !result.coverage().checks().containsKey(name))
        .distinct()
        .toList();
  }

  /** Returns what is wrong apart from the findings: the doubts, and diagnostics that are errors. */
  List<String> objections() {
    return Stream.concat(
            verdict.doubts().stream(),
            diagnostics.with(Severity.ERROR).stream().map(Diagnostic::toString))
        .toList();
  }
}
