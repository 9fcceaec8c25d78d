package dev.faultline.program.lockstep;

import dev.faultline.values.Hash;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Objects;
import java.util.Optional;

/**
 * The library that is preloaded into a server. The archive has it, and otherwise it is compiled.
 */
public final class LockstepLibrary {
  private static final String SOURCE = "lockstep.c";
  private static final String PREBUILT = "lockstep-" + System.getProperty("os.arch") + ".so";

  private LockstepLibrary() {}

  /** Returns what must be installed before the library can be had, if anything. */
  public static Optional<String> problem() {
    return LockstepLibrary.class.getResource(PREBUILT) != null || Programs.onPath("cc").isPresent()
        ? Optional.empty()
        : Optional.of(
            "a real server needs a C compiler, and the PATH has no cc; install gcc, or use Faultline's archive");
  }

  /**
   * Makes a file a symbolic link to the library. The library itself is in the cache, because the
   * file may be on a mount with {@code noexec}; the path of the cache may have spaces, which {@code
   * LD_PRELOAD} cannot express.
   */
  public static void install(Path file, Path cache, Runnable heartbeat) throws IOException {
    try (InputStream prebuilt = LockstepLibrary.class.getResourceAsStream(PREBUILT)) {
      Path cached =
          cache.resolve("lockstep-" + Long.toHexString(Hash.of(source() + PREBUILT)) + ".so");
      if (!Files.exists(cached)) {
        Path partial = Files.createTempFile(cache, "lockstep", ".partial");
        if (prebuilt == null) {
          compile(partial, file.resolveSibling(SOURCE), heartbeat);
        } else {
          Files.copy(prebuilt, partial, StandardCopyOption.REPLACE_EXISTING);
        }
        Files.move(partial, cached, StandardCopyOption.ATOMIC_MOVE);
      }
      Files.createSymbolicLink(file, cached);
    }
  }

  private static void compile(Path library, Path text, Runnable heartbeat) throws IOException {
    Files.writeString(text, source());
    Programs.run(
        new ProcessBuilder(
            "cc",
            "-O2",
            "-shared",
            "-fPIC",
            "-o",
            library.toString(),
            text.toString(),
            "-ldl",
            "-pthread"),
        text.resolveSibling("cc.log"),
        heartbeat);
  }

  private static String source() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(LockstepLibrary.class.getResourceAsStream(SOURCE))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
