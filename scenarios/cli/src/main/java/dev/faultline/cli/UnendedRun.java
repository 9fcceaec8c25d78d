package dev.faultline.cli;

import dev.faultline.cli.record.RunFolder;
import dev.faultline.cli.terminal.Rows;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Tells of a run that code of the system did not let come to its end, and writes down what leads
 * there again.
 */
final class UnendedRun {
  private final Surroundings surroundings;
  private final Protocols protocols;
  private final ClassPath classPath;

  /**
   * @param classPath where the protocol was found
   */
  UnendedRun(Surroundings surroundings, Protocols protocols, ClassPath classPath) {
    this.surroundings = surroundings;
    this.protocols = protocols;
    this.classPath = classPath;
  }

  /**
   * Does both.
   *
   * @param out the folder of all results, if any are written
   * @return an exit code
   */
  int tell(NeverReturned stuck, Optional<Path> out) {
    Scenario scenario = stuck.hang().scenario();
    String text = "faultline: " + stuck.getMessage();
    if (out.isEmpty()) {
      surroundings.complain(text);
      return ExitCode.NOT_AS_EXPECTED;
    }
    RunFolder folder = new RunFolder(out.get(), scenario.name(), scenario.seed());
    Path file = folder.path().resolve(RunFolder.SCENARIO);
    String replay =
        CommandText.of(surroundings.command(), classPath, List.of("run", file.toString()));
    Optional<PageRun> page =
        HangPage.of(stuck.hang(), protocols, surroundings.version().toString(), replay);
    try {
      folder.writeUnended(new ScenarioWriter(protocols).print(scenario, Optional.empty()), page);
    } catch (IOException e) {
      surroundings.complain(text);
      surroundings.complain(
          "faultline: cannot write " + folder.path() + ": " + FileTrouble.reason(e));
      return ExitCode.INTERNAL_ERROR;
    }
    Rows rows = new Rows(surroundings.ink());
    page.ifPresent(
        shown -> rows.whole("report", folder.path().resolve(ReportPage.FILE).toString()));
    rows.whole("files", folder.path().toString());
    rows.whole("replay", replay);
    surroundings.complain(text + "\n\n" + rows.toString().stripTrailing());
    return ExitCode.NOT_AS_EXPECTED;
  }
}
