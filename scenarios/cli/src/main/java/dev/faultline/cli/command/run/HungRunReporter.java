package dev.faultline.cli.command.run;

import dev.faultline.campaign.HangException;
import dev.faultline.campaign.HungRunRecorder;
import dev.faultline.output.fuzz.FuzzFailureFormatter;
import dev.faultline.output.record.ReportPageDataAssembler;
import dev.faultline.output.record.RunFolder;
import dev.faultline.output.support.ClassPathOption;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.support.ExitCode;
import dev.faultline.output.support.FileErrors;
import dev.faultline.output.terminal.Rows;
import dev.faultline.reports.page.PageRun;
import dev.faultline.reports.page.ReportPage;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reports a run in which code of the system hung, and writes the files that reproduce it. */
record HungRunReporter(CliEnvironment environment, Protocols protocols, ClassPathOption classPath) {

  /** Reports the hang, writes the files below {@code out} if given, and returns an exit code. */
  int report(HangException stuck, Optional<Path> out) {
    Scenario scenario = stuck.hang().scenario();
    String text = "faultline: " + FuzzFailureFormatter.of(stuck.hang()).strip();
    if (out.isEmpty()) {
      environment.complain(text);
      return ExitCode.NOT_AS_EXPECTED;
    }
    String yaml = new ScenarioWriter(protocols).print(scenario, Optional.empty());
    RunFolder folder =
        new RunFolder(out.get(), scenario.name(), scenario.seed(), environment.files())
            .avoidingInputs(yaml);
    Path file = folder.path().resolve(RunFolder.SCENARIO);
    String replay = environment.commandLine(classPath, "run", file);
    Optional<PageRun> page =
        HungRunRecorder.record(stuck.hang(), protocols)
            .map(run -> ReportPageDataAssembler.of(run, environment.version(), replay));
    try {
      folder.writeUnended(yaml, page);
    } catch (IOException e) {
      environment.complain(text);
      environment.complain(
          "faultline: cannot write " + folder.path() + ": " + FileErrors.reason(e));
      return ExitCode.INTERNAL_ERROR;
    }
    Rows rows = new Rows(environment.ink());
    page.ifPresent(
        shown -> rows.whole("report", folder.path().resolve(ReportPage.FILE).toString()));
    rows.whole("files", folder.path().toString());
    rows.whole("replay", replay);
    environment.complain(text + "\n\n" + rows.toString().stripTrailing());
    return ExitCode.NOT_AS_EXPECTED;
  }
}
