package dev.faultline.program.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Inline;
import dev.faultline.values.NodeId;
import dev.faultline.values.Require;
import java.util.List;
import java.util.Optional;

/** Servers that are started differently from the others. */
public record ServerRoleConfig(
    @About("The servers that have this role.") List<NodeId> nodes,
    @Inline JvmLaunchConfig launch,
    @Inline StartupConfig startup,
    @About(
            "The most servers of this role that may be down at once; with 0, campaigns neither stop them nor damage their disks.")
        Optional<Integer> maxDown,
    @About("Runs a real PostgreSQL server instead of a Java program.")
        Optional<PostgresConfig> postgres,
    @About("Runs a real Redis or Valkey server instead of a Java program.")
        Optional<RedisConfig> redis) {

  @Defaults
  public static final ServerRoleConfig DEFAULT =
      new ServerRoleConfig(
          List.of(),
          JvmLaunchConfig.DEFAULT,
          StartupConfig.DEFAULT,
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  public ServerRoleConfig {
    maxDown.ifPresent(count -> Require.atLeast(0, "maxDown", count));
    ConfigValidator.require(
        postgres.isEmpty() || redis.isEmpty(), "redis", "a role runs either postgres or redis");
    boolean isJava = !launch.equals(JvmLaunchConfig.DEFAULT) || !startup.init().isEmpty();
    String problem =
        "a role with a real server has no main, args, init or other setting of a Java program";
    ConfigValidator.require(
        postgres.isEmpty() || !isJava,
        "postgres",
        problem + "; its SQL files go in postgres.scripts");
    ConfigValidator.require(redis.isEmpty() || !isJava, "redis", problem);
  }

  public Optional<RealServerConfig> realServer() {
    return postgres.<RealServerConfig>map(server -> server).or(() -> redis);
  }

  /** Returns whether campaigns must leave its processes and disks alone. */
  public boolean isProtected() {
    return maxDown.equals(Optional.of(0));
  }
}
