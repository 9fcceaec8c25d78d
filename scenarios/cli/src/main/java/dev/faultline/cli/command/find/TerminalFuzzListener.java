package dev.faultline.cli.command.find;

import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.SeedCounts;
import dev.faultline.campaign.fuzz.FuzzListener;
import dev.faultline.cli.support.CliEnvironment;
import dev.faultline.cli.terminal.CampaignProgressBar;
import java.util.Optional;

/** Shows the progress and the warnings of a campaign in the terminal, and passes on Ctrl-C. */
abstract class TerminalFuzzListener implements FuzzListener {
  final CliEnvironment environment;
  private Optional<CampaignProgressBar> bar = Optional.empty();

  TerminalFuzzListener(CliEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public Task startTask(String name) {
    return environment.startTask(name);
  }

  @Override
  public boolean isCancelled() {
    return environment.isCancelled();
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
  }

  @Override
  public void counted(SeedCounts counts, int groups, long simulatedNanos) {
    bar.ifPresent(shown -> shown.at(counts, groups, simulatedNanos));
  }

  @Override
  public void searchEnded() {
    bar.ifPresent(CampaignProgressBar::close);
  }
}
