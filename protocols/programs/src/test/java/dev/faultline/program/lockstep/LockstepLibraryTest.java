package dev.faultline.program.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@EnabledOnOs(OS.LINUX)
class LockstepLibraryTest {
  /** The temporary folder may be mounted with {@code noexec}. */
  @Test
  void theLibraryIsLoadedFromTheCache(@TempDir Path temporary, @TempDir Path cache)
      throws IOException {
    assumeThat(LockstepLibrary.problem()).isEmpty();
    Path preloaded = temporary.resolve("lockstep.so");

    LockstepLibrary.install(preloaded, cache, () -> {});

    assertThat(preloaded.toRealPath()).startsWith(cache).isNotEmptyFile();
  }
}
