package dev.faultline.maelstrom.supervisor;

import dev.faultline.maelstrom.linux.RandomDeviceLibrary;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The environment of a node. It inherits only what finds its runtime and libraries: any other
 * variable would move its stack and heap, and make a run depend on the shell that started it.
 */
final class NodeEnvironment {
  private static final Pattern INHERITED =
      Pattern.compile(
          "PATH|HOME|LD_LIBRARY_PATH|PYTHON(PATH|HOME)|NODE_PATH|GEM_(HOME|PATH)|RUBYLIB"
              + "|JAVA_HOME|CLASSPATH|DOTNET_ROOT|(PYENV|RBENV)_(ROOT|VERSION)");

  private static final Map<String, String> FIXED =
      Map.of(
          "PATH", "/usr/local/bin:/usr/bin:/bin",
          "LANG", "C.UTF-8",
          "TZ", "UTC",
          // With more, Go's monitor thread polls for 10 ms after each message.
          "GOMAXPROCS", "1",
          // The files would be discarded with the incarnation.
          "PYTHONDONTWRITEBYTECODE", "1",
          "LD_PRELOAD", RandomDeviceLibrary.PATH,
          // AddressSanitizer otherwise exits if another library is preloaded.
          "ASAN_OPTIONS", "verify_asan_link_order=0",
          // Hides RDRAND and RDSEED.
          "OPENSSL_ia32cap", "~0x4000000000000000:~0x40000");

  private final Map<String, String> variables = new TreeMap<>(FIXED);

  NodeEnvironment(Map<String, String> configured) {
    System.getenv()
        .forEach((name, value) -> {
          if (INHERITED.matcher(name).matches()) {
            variables.put(name, value);
          }
        });
    variables.putAll(configured);
  }

  String searchPath() {
    return Objects.requireNonNull(variables.get("PATH"));
  }

  List<String> entries() {
    return variables.entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .toList();
  }
}
