package dev.faultline.program.postgres;

import dev.faultline.program.net.TcpListener.Keepalive;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The server's configuration: PostgreSQL's own defaults, ours, and then the scenario's settings.
 */
public final class PostgresSettings {
  /** The simulation depends on these. The simulated disk syncs, so the real one need not. */
  private static final Map<String, String> FIXED =
      Map.ofEntries(
          Map.entry("listen_addresses", ""),
          Map.entry("unix_socket_directories", "."),
          Map.entry("fsync", "off"),
          Map.entry("wal_init_zero", "off"),
          Map.entry("dynamic_shared_memory_type", "mmap"),
          // Recovery takes no time, so it would fail without end while the disk does.
          Map.entry("restart_after_crash", "off"),
          Map.entry("huge_pages", "off"),
          Map.entry("logging_collector", "off"),
          Map.entry("log_destination", "stderr"));

  /** These must keep their defaults, or would name the real machine, or act on it. */
  private static final Pattern RESERVED =
      Pattern.compile(
          "port|ssl|shared_memory_type|io_method|data_directory|include.*|unix_socket_.*|(hba|ident|config|external_pid)_file|archive_.*");

  private static final Map<String, String> DEFAULTS =
      Map.ofEntries(
          Map.entry("shared_buffers", "32MB"),
          Map.entry("jit", "off"),
          Map.entry("timezone", "UTC"),
          Map.entry("log_timezone", "UTC"),
          Map.entry("log_line_prefix", "[%p] "),
          Map.entry("log_lock_waits", "on"),
          Map.entry("default_text_search_config", "pg_catalog.english"),
          // By Linux's defaults, a client that has lost power would keep its locks for two hours.
          Map.entry("tcp_keepalives_idle", "5"),
          Map.entry("tcp_keepalives_interval", "5"),
          Map.entry("tcp_keepalives_count", "3"));

  private static final Keepalive OF_LINUX = new Keepalive(7200, 75, 9);
  private static final Pattern NAME = Pattern.compile("[a-z_][a-z0-9_.]*");
  private static final Pattern SECONDS = Pattern.compile("(\\d{1,6}) ?(s|min)?");
  private static final int FIRST_WITH_IO_WORKERS = 18;

  private final SortedMap<String, String> all = new TreeMap<>(DEFAULTS);

  PostgresSettings(Map<String, String> stated, int major) {
    stated.forEach((name, value) -> all.put(name.toLowerCase(Locale.ROOT), value));
    all.putAll(FIXED);
    if (major >= FIRST_WITH_IO_WORKERS) {
      all.put("io_method", "sync");
    }
  }

  /** Returns why a scenario cannot state a setting, if so. The server checks all others. */
  public static Optional<String> problem(String stated, String value) {
    String name = stated.toLowerCase(Locale.ROOT);
    if (!NAME.matcher(name).matches()) {
      return Optional.of("expected the name of a parameter of PostgreSQL, such as max_connections");
    }
    if (FIXED.containsKey(name) || RESERVED.matcher(name).matches()) {
      return Optional.of("cannot be changed, because the simulation depends on it");
    }
    if (List.of("tcp_user_timeout", "commit_delay").contains(name)) {
      return Optional.of("is not simulated");
    }
    return name.startsWith("tcp_keepalives_") && !SECONDS.matcher(value).matches()
        ? Optional.of("expected a whole number, of seconds for a time, got '" + value + "'")
        : Optional.empty();
  }

  /** Returns the text of postgresql.conf. */
  String configuration() {
    return all.entrySet().stream()
        .map(each -> each.getKey() + " = '" + escaped(each.getValue()) + "'\n")
        .collect(Collectors.joining());
  }

  private static String escaped(String value) {
    return value.replace("\\", "\\\\").replace("'", "''").replace("\n", "\\n");
  }

  /** The server has a Unix socket, so the simulated one applies these settings. */
  Keepalive keepalive() {
    return new Keepalive(
        number("tcp_keepalives_idle", OF_LINUX.idle()),
        number("tcp_keepalives_interval", OF_LINUX.interval()),
        number("tcp_keepalives_count", OF_LINUX.count()));
  }

  private int number(String name, int ifZero) {
    Matcher match = SECONDS.matcher(all.getOrDefault(name, ""));
    int value =
        match.matches()
            ? Integer.parseInt(match.group(1)) * ("min".equals(match.group(2)) ? 60 : 1)
            : 0;
    return value == 0 ? ifZero : value;
  }
}
