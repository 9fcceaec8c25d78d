package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.OneOrMany;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Optional;

/** The settings that differ for clients. */
public record ClientConfig(
    @Inline JvmLaunchConfig launch,
    @About("The roles that must be ready before a client starts; servers stands for all servers.")
        @OneOrMany
        List<String> dependsOn,
    @About("The most clients that campaigns stop at once; if omitted, they stop none.")
        Optional<Integer> maxDown) {

  @Defaults
  public static final ClientConfig DEFAULT =
      new ClientConfig(JvmLaunchConfig.DEFAULT, List.of(), Optional.empty());

  public ClientConfig {
    maxDown.ifPresent(count -> Require.atLeast(0, "maxDown", count));
  }
}
