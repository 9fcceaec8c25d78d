package dev.faultline.cli.command.find;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.diagnostic.Diagnostics;
import dev.faultline.output.support.CliEnvironment;
import dev.faultline.output.terminal.CampaignProgressBar;
import dev.faultline.output.terminal.PeriodicStatusPrinter;
import dev.faultline.scenario.Scenario;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Shows the progress and the warnings of a campaign in the terminal, and passes on Ctrl-C. */
abstract class TerminalFuzzListener implements FuzzListener {
  private static final Duration STATUS_DELAY = Duration.ofSeconds(30);

  final CliEnvironment environment;
  private final long startNanos = System.nanoTime();
  private Optional<CampaignProgressBar> bar = Optional.empty();
  private Optional<PeriodicStatusPrinter> searchStatus = Optional.empty();
  private boolean printsStatus;

  TerminalFuzzListener(CliEnvironment environment) {
    this.environment = environment;
  }

  /** A campaign of programs takes minutes, so it shows progress where no bar can be drawn. */
  final void beginScenario(Scenario scenario) {
    printsStatus = scenario.system().hasExternalProcesses() && !environment.interactive();
  }

  private PeriodicStatusPrinter startPrinting(Supplier<String> status) {
    return new PeriodicStatusPrinter(
        CliEnvironment::printProgress, STATUS_DELAY, status, startNanos);
  }

  @Override
  public Task startTask(String name) {
    return printsStatus ? startPrinting(() -> name) : environment.startTask(name);
  }

  /** Does work that has no measure of progress, and says so if it takes long for a program. */
  final void withStatus(String name, Runnable work) {
    Optional<Task> status = printsStatus ? Optional.of(startTask(name)) : Optional.empty();
    try {
      work.run();
    } finally {
      status.ifPresent(Task::close);
    }
  }

  /** Prints a line of progress during the search, above its bar if there is one. */
  final void announce(String line) {
    bar.ifPresent(CampaignProgressBar::close);
    CliEnvironment.printProgress(environment.interactive() ? line : "progress: " + line);
  }

  @Override
  public boolean isCancelled() {
    return environment.isCancelled();
  }

  /** A campaign can take hours, so these do not wait for its summary. */
  @Override
  public void beforeSearch(Diagnostics diagnostics) {
    environment.report(diagnostics);
  }

  @Override
  public void warning(String warning) {
    environment.warn(warning);
  }

  @Override
  public void searchStarted(CampaignSettings settings) {
    bar =
        Optional.of(
            new CampaignProgressBar(settings, environment.ink(), environment.interactive()));
    searchStatus =
        bar.filter(any -> printsStatus).map(counts -> startPrinting(counts::describeCounts));
  }

  @Override
  public void counted(SeedCounts counts, int groups, long simulatedNanos) {
    bar.ifPresent(shown -> shown.at(counts, groups, simulatedNanos));
  }

  @Override
  public void searchEnded() {
    bar.ifPresent(CampaignProgressBar::close);
    searchStatus.ifPresent(PeriodicStatusPrinter::close);
  }
}
