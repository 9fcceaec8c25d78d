package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import java.util.List;

/** Servers that are started differently from the others. */
public record ServerRoleConfig(
    @About("The servers that have this role.") List<NodeId> nodes, @Inline JvmLaunchConfig launch) {

  @Defaults
  public static final ServerRoleConfig DEFAULT =
      new ServerRoleConfig(List.of(), JvmLaunchConfig.DEFAULT);
}
