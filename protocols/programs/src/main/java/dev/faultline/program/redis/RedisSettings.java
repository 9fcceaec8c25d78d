package dev.faultline.program.redis;

import dev.faultline.program.net.TcpListener.Keepalive;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The server's configuration: its own defaults, and then the scenario's settings. */
public final class RedisSettings {
  static final String DATA = "data";
  static final String SOCKET = ".client";

  /** The paths are relative, so that the server's answers and its use of memory repeat. */
  private static final Map<String, String> FIXED =
      Map.of(
          "port", "0",
          "dir", DATA,
          "unixsocket", "../" + SOCKET,
          "set-proc-title", "no",
          // That thread would wait in real time.
          "jemalloc-bg-thread", "no");

  /** These need other nodes or threads that spin, or would name the real machine, or act on it. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "bind.*|unixsocket.*|(tls|rdma|cluster|syslog|io-threads|enable|oom-score|activedefrag).*|(replica|slave)of|sentinel|(log|pid|acl)file|include|loadmodule|daemonize|supervised|watchdog-period|.*cpulist");

  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9_-]*");
  private static final Pattern WORD = Pattern.compile("([\"'])(.*?)\\1|\\S+");
  private static final String KEEPALIVE = "tcp-keepalive";
  private static final String DEFAULT_KEEPALIVE_SECONDS = "300";
  private static final int PROBES = 3;

  private final SortedMap<String, String> all = new TreeMap<>(FIXED);

  RedisSettings(Map<String, String> stated) {
    stated.forEach((name, value) -> all.put(name.toLowerCase(Locale.ROOT), value));
  }

  /** Returns why a scenario cannot state a setting, if so. The server checks all others. */
  public static Optional<String> problem(String stated, String value) {
    String name = stated.toLowerCase(Locale.ROOT);
    if (!NAME.matcher(name).matches()) {
      return Optional.of("expected the name of a directive of redis.conf, such as appendonly");
    }
    if (FIXED.containsKey(name) || RESERVED.matcher(name).matches()) {
      return Optional.of("cannot be changed, because the simulation depends on it");
    }
    if (value.indexOf(0) >= 0 || words(value).anyMatch(word -> word.startsWith("--"))) {
      return Optional.of("expected a value without NUL, or a word that begins with --");
    }
    if (name.matches("dbfilename|append(file|dir)name")
        && words(value).anyMatch(word -> word.startsWith(MirroredFiles.TEMPORARY_PREFIX))) {
      return Optional.of("expected a name that does not begin with temp-, as temporary files do");
    }
    return name.equals(KEEPALIVE) && !value.matches("\\d{1,5}")
        ? Optional.of("expected 0 to 99999 seconds, got '" + value + "'")
        : Optional.empty();
  }

  /** Returns the arguments of the server for one directive. */
  static Stream<String> arguments(String name, String value) {
    return Stream.concat(Stream.of("--" + name), value.isBlank() ? Stream.of("") : words(value));
  }

  private static Stream<String> words(String value) {
    return WORD.matcher(value).results().map(word -> word.group(word.group(2) == null ? 0 : 2));
  }

  /** Returns the command line. The path of a file would show in the answer to {@code INFO}. */
  List<String> command(RedisInstallation installation) {
    return Stream.concat(
            Stream.of(installation.program().toString()),
            all.entrySet().stream().flatMap(each -> arguments(each.getKey(), each.getValue())))
        .toList();
  }

  /** Returns what the server would set on a TCP socket, as in {@code anetKeepAlive}. */
  Keepalive keepalive() {
    int seconds = Integer.parseInt(all.getOrDefault(KEEPALIVE, DEFAULT_KEEPALIVE_SECONDS));
    return new Keepalive(seconds, Math.max(1, seconds / PROBES), PROBES);
  }
}
