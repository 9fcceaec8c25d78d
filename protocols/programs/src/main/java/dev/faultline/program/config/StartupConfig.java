package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.OneOrMany;
import java.util.List;
import java.util.Optional;

/** What precedes the first start of a server's main class, and when that start is complete. */
public record StartupConfig(
    @About("Programs that run to their end on an empty disk, in order, before the main class.")
        @OneOrMany
        List<InitStep> init,
    @About("The roles that must be ready before the first start.") @OneOrMany
        List<String> dependsOn,
    @About("When a server is ready for those that depend on it; if omitted, once it has started.")
        Optional<ReadinessCondition> ready) {

  /** The name in {@code dependsOn} that stands for all servers. */
  public static final String ALL_SERVERS = "servers";

  @Defaults
  public static final StartupConfig DEFAULT =
      new StartupConfig(List.of(), List.of(), Optional.empty());

  static StartupConfig listeningOn(int port) {
    return new StartupConfig(
        List.of(),
        List.of(),
        Optional.of(new ReadinessCondition(Optional.of(port), Optional.empty())));
  }

  /** Returns the settings of a role, with those that it omits taken from the top level. */
  StartupConfig over(StartupConfig base, String role) {
    return new StartupConfig(
        init.isEmpty() ? base.init : init,
        dependsOn.isEmpty() && !base.dependsOn.contains(role) ? base.dependsOn : dependsOn,
        ready.or(base::ready));
  }
}
