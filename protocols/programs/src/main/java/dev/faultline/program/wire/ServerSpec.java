package dev.faultline.program.wire;

import java.util.Map;

/** How a real server is started. */
public sealed interface ServerSpec permits PostgresSpec, RedisSpec {
  String product();

  int port();

  /** Returns the files with which its node's disk starts, by path. */
  Map<String, String> files();
}
